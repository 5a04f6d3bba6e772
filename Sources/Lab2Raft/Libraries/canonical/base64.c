#include "base64.h"

#include <string.h>

static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

void base64_print(const struct raft_buffer *bytes) {
    const unsigned char *base = bytes->base;
    putchar('"');
    for (size_t start = 0; start < bytes->len; start += 3) {
        size_t left = bytes->len - start;
        unsigned group = 0;
        for (size_t i = 0; i < 3; i++) group = group << 8 | (i < left ? base[start + i] : 0);
        for (size_t i = 0; i < 4; i++) putchar(i <= left ? digits[group >> (18 - 6 * i) & 63] : '=');
    }
    putchar('"');
}

struct raft_buffer base64_read(json string, void *space) {
    unsigned char *bytes = space;
    size_t length = 0;
    unsigned bits = 0, count = 0;
    for (const char *c = string + 1; *c != '"'; c++) {
        const char *digit = strchr(digits, *c);
        if (digit == NULL) continue;  // Padding, or the backslash that may precede a slash.
        bits = bits << 6 | (unsigned)(digit - digits);
        count += 6;
        if (count >= 8) {
            count -= 8;
            bytes[length++] = (unsigned char)(bits >> count);
        }
    }
    return (struct raft_buffer){space, length};
}
