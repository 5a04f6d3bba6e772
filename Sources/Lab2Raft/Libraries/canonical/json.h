// Reads valid JSON in place, without building a tree. A value is a pointer to its first character.
#pragma once

#include <stdbool.h>
#include <stddef.h>

typedef const char *json;

// Returns NULL if the field is missing or null.
json json_optional(json object, const char *key);
// Fails instead.
json json_field(json object, const char *key);

long long json_integer(json object, const char *key);
bool json_boolean(json object, const char *key);
// Compares a string with text that needs no escapes.
bool json_equals(json string, const char *text);
// The number of characters in a value, including its quotes or brackets.
size_t json_length(json value);

// These walk through an array, and return NULL at its end.
json json_first(json array);
json json_next(json element);

// Writes a string to standard output.
void json_print_string(const char *text);
