// Swift keeps no list of static variables that a program could ask for, but the linker does: the program's own table of
// symbols, which no loader maps into memory. So the file is read again. The swiftbuild build system links the labs into a
// library beside the program, so such libraries are read too.

#define _GNU_SOURCE

#include "CStaticVariables.h"

#if defined(__linux__) && defined(__LP64__) && !defined(QUORUM_PORTABLE)

#include <elf.h>
#include <fcntl.h>
#include <limits.h>
#include <link.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

// Swift's names are "$s", the length of the module's name, and that name.
static bool is_of_lab(const char *name) {
    if (name[0] != '$' || name[1] != 's') return false;
    const char *module = name + 2;
    while (*module >= '0' && *module <= '9') module++;
    return module > name + 2 && (strncmp(module, "Lab", 3) == 0 || strncmp(module, "MIT", 3) == 0);
}

static bool ends_with(const char *name, size_t length, const char *end) {
    size_t wanted = strlen(end);
    return length >= wanted && memcmp(name + length - wanted, end, wanted) == 0;
}

static bool is_of_variable(const char *name, const Elf64_Sym *symbol, const Elf64_Shdr *section, const char *place) {
    // An optimiser puts a dot and a number behind the names of what it has taken apart.
    size_t length = strchrnul(name, '.') - name;
    if (ELF64_ST_TYPE(symbol->st_info) == STT_FUNC)
        return ends_with(name, length, "vs") || ends_with(name, length, "vsZ");
    // What is written only by the loader can't be written later.
    return (section->sh_flags & SHF_WRITE) && strncmp(place, ".data.rel.ro", 12) != 0
        && (ends_with(name, length, "vp") || ends_with(name, length, "vpZ") || ends_with(name, length, "_Wz"));
}

struct search {
    quorum_symbol_visitor visit;
    void *context;
    bool is_complete;
};

// Returns whether the file has a table of symbols.
static bool visit_symbols(const char *file, ElfW(Addr) base, const struct search *search) {
    const Elf64_Ehdr *header = (const Elf64_Ehdr *)file;
    if (memcmp(header->e_ident, ELFMAG, SELFMAG) != 0 || header->e_shnum == 0) return false;
    const Elf64_Shdr *sections = (const Elf64_Shdr *)(file + header->e_shoff);
    const char *places = file + sections[header->e_shstrndx].sh_offset;
    bool has_table = false;
    for (size_t table = 0; table < header->e_shnum; table++) {
        if (sections[table].sh_type != SHT_SYMTAB) continue;
        has_table = true;
        const Elf64_Sym *symbols = (const Elf64_Sym *)(file + sections[table].sh_offset);
        const char *names = file + sections[sections[table].sh_link].sh_offset;
        for (size_t i = 0; i < sections[table].sh_size / sizeof(Elf64_Sym); i++) {
            const Elf64_Sym *symbol = &symbols[i];
            const char *name = names + symbol->st_name;
            unsigned char type = ELF64_ST_TYPE(symbol->st_info);
            if (type != STT_OBJECT && type != STT_FUNC) continue;
            if (symbol->st_shndx == SHN_UNDEF || symbol->st_shndx >= header->e_shnum) continue;
            const Elf64_Shdr *section = &sections[symbol->st_shndx];
            if (is_of_lab(name) && is_of_variable(name, symbol, section, places + section->sh_name))
                search->visit(search->context, name, (void *)(base + symbol->st_value), symbol->st_size);
        }
    }
    return has_table;
}

static bool visit_file(const char *path, ElfW(Addr) base, const struct search *search) {
    int descriptor = open(path, O_RDONLY | O_CLOEXEC);
    if (descriptor < 0) return false;
    struct stat status;
    void *file = MAP_FAILED;
    if (fstat(descriptor, &status) == 0) file = mmap(NULL, status.st_size, PROT_READ, MAP_PRIVATE, descriptor, 0);
    close(descriptor);
    if (file == MAP_FAILED) return false;
    bool has_table = visit_symbols(file, base, search);
    munmap(file, status.st_size);
    return has_table;
}

static bool is_beside_program(const char *library) {
    char program[PATH_MAX], path[PATH_MAX];
    if (realpath("/proc/self/exe", program) == NULL || realpath(library, path) == NULL) return false;
    size_t length = strrchr(program, '/') - program + 1;
    return strncmp(program, path, length) == 0 && strchr(path + length, '/') == NULL;
}

static int visit_object(struct dl_phdr_info *object, size_t size, void *data) {
    (void)size;
    struct search *search = data;
    // The program itself has no name in this list.
    bool is_program = object->dlpi_name[0] == '\0';
    if (is_program || is_beside_program(object->dlpi_name)) {
        const char *path = is_program ? "/proc/self/exe" : object->dlpi_name;
        if (!visit_file(path, object->dlpi_addr, search)) search->is_complete = false;
    }
    return 0;
}

bool quorum_visit_static_variables(quorum_symbol_visitor visit, void *context) {
    struct search search = {visit, context, true};
    dl_iterate_phdr(visit_object, &search);
    return search.is_complete;
}

#else

bool quorum_visit_static_variables(quorum_symbol_visitor visit, void *context) {
    (void)visit;
    (void)context;
    return false;
}

#endif
