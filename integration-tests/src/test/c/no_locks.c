/*
 * A preloaded library that makes every POSIX lock succeed without taking it. The process then uses its SQLite database as a daemon does
 * that has opened the database and forked: a child does not inherit these locks.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdarg.h>

static int control(int file, int command, va_list arguments) {
    void *argument = va_arg(arguments, void *);
    if (command == F_SETLK || command == F_SETLKW) {
        return 0;
    }
    int (*original)(int, int, ...) = dlsym(RTLD_NEXT, "fcntl64");
    return original(file, command, argument);
}

int fcntl(int file, int command, ...) {
    va_list arguments;
    va_start(arguments, command);
    int result = control(file, command, arguments);
    va_end(arguments);
    return result;
}

int fcntl64(int file, int command, ...) __attribute__((alias("fcntl")));
