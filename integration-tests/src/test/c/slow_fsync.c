/*
 * A preloaded library that delays fsync and fdatasync. The control file holds the delay in milliseconds, or "frozen". A waiting call
 * reads the file repeatedly, so removing the file releases it.
 */
#define _DEFAULT_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#ifndef CONTROL_FILE
#define CONTROL_FILE "/run/faults/fsync"
#endif
#define POLL_MICROS 5000

static long delay_millis(void) {
    char text[24] = "";
    int file = open(CONTROL_FILE, O_RDONLY | O_CLOEXEC);
    if (file < 0) {
        return 0;
    }
    ssize_t length = read(file, text, sizeof text - 1);
    close(file);
    if (length <= 0) {
        return 0;
    }
    return text[0] == 'f' ? LONG_MAX : strtol(text, NULL, 10);
}

static long now_millis(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static int delayed(long call, int file) {
    int saved = errno;
    long start = now_millis();
    while (now_millis() - start < delay_millis()) {
        usleep(POLL_MICROS);
    }
    errno = saved;
    return (int)syscall(call, file);
}

int fsync(int file) {
    return delayed(SYS_fsync, file);
}

int fdatasync(int file) {
    return delayed(SYS_fdatasync, file);
}
