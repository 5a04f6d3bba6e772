#include "json.h"

#include <string.h>

#include "support.h"

static const char *skip_space(const char *text) {
    while (*text == ' ' || *text == '\t' || *text == '\r' || *text == '\n') text++;
    return text;
}

static const char *skip_string(const char *text) {
    for (text++; *text != '"'; text++) {
        if (*text == '\\') text++;
        if (*text == '\0') fail("an event ends within a string");
    }
    return text + 1;
}

static const char *skip_value(const char *text) {
    if (*text == '"') return skip_string(text);
    if (*text != '{' && *text != '[') return text + strcspn(text, ",]} \t\r\n");
    int depth = 0;
    do {
        if (*text == '\0') fail("an event ends within an object or array");
        if (*text == '{' || *text == '[') depth++;
        if (*text == '}' || *text == ']') depth--;
        text = *text == '"' ? skip_string(text) : text + 1;
    } while (depth > 0);
    return text;
}

size_t json_length(json value) { return (size_t)(skip_value(value) - value); }

json json_first(json array) {
    json first = skip_space(skip_space(array) + 1);
    return *first == ']' || *first == '}' ? NULL : first;
}

// An object is walked like an array in which keys and values alternate.
json json_next(json element) {
    const char *end = skip_space(skip_value(element));
    return *end == ',' || *end == ':' ? skip_space(end + 1) : NULL;
}

bool json_equals(json string, const char *text) {
    size_t length = strlen(text);
    return *string == '"' && strncmp(string + 1, text, length) == 0 && string[length + 1] == '"';
}

json json_optional(json object, const char *key) {
    for (json name = json_first(object); name != NULL;) {
        json value = json_next(name);
        if (value == NULL) fail("an event has a key without a value");
        if (json_equals(name, key)) return *value == 'n' ? NULL : value;
        name = json_next(value);
    }
    return NULL;
}

json json_field(json object, const char *key) {
    json value = json_optional(object, key);
    if (value == NULL) fail("an event lacks the field %s", key);
    return value;
}

long long json_integer(json object, const char *key) { return strtoll(json_field(object, key), NULL, 10); }

bool json_boolean(json object, const char *key) { return *json_field(object, key) == 't'; }

void json_print_string(const char *text) {
    putchar('"');
    for (; *text != '\0'; text++) {
        unsigned char c = (unsigned char)*text;
        if (c < ' ' || c == '"' || c == '\\') printf("\\u%04x", c);
        else putchar(c);
    }
    putchar('"');
}
