/*
 * Preloaded by KilledAtEachStepTest. Before a call changes a file below $KILL_ROOT, it copies that directory to
 * $KILL_IMAGES/<number of the step>. The copy is what kill -9 at that moment would leave, hard links included, so one
 * run gives the files after a kill at every step. $KILL_STRIDE says which steps are copied: 1 is all of them.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <limits.h>
#include <pthread.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/types.h>
#include <sys/wait.h>

extern ssize_t readlink(const char *, char *, size_t);

/* It is held during the copy and the call, so that no other thread changes a file meanwhile. */
static pthread_mutex_t turn = PTHREAD_MUTEX_INITIALIZER;
static long steps;

static void copy(const char *root) {
    char to[PATH_MAX];
    snprintf(to, sizeof to, "%s/%06ld", getenv("KILL_IMAGES"), steps);
    char *command[] = {"cp", "-a", (char *) root, to, NULL};
    char *environment[] = {NULL};
    pid_t child;
    int status = -1;
    if (posix_spawnp(&child, "cp", NULL, NULL, command, environment) != 0) abort();
    while (waitpid(child, &status, 0) < 0 && errno == EINTR) continue;
    if (status != 0) abort();
}

/* Returns whether it has taken the turn. The files called LOG are RocksDB's text for people. */
static int before(const char *path) {
    const char *root = getenv("KILL_ROOT");
    if (strncmp(path, root, strlen(root)) != 0 || strstr(path, "/LOG") != NULL) return 0;
    pthread_mutex_lock(&turn);
    if (++steps % atol(getenv("KILL_STRIDE")) == 0) copy(root);
    return 1;
}

static int before_descriptor(int descriptor) {
    char link[32];
    char path[PATH_MAX] = {0};
    snprintf(link, sizeof link, "/proc/self/fd/%d", descriptor);
    return readlink(link, path, sizeof path - 1) > 0 && before(path);
}

#define STEP(type, name, parameters, arguments, begin)                        \
    type name parameters {                                                    \
        int has_turn = begin;                                                 \
        type result = ((type (*) parameters) dlsym(RTLD_NEXT, #name)) arguments; \
        int error = errno;                                                    \
        if (has_turn) pthread_mutex_unlock(&turn);                            \
        errno = error;                                                        \
        return result;                                                        \
    }

STEP(ssize_t, write, (int file, const void *bytes, size_t count), (file, bytes, count), before_descriptor(file))
STEP(ssize_t, pwrite, (int file, const void *bytes, size_t count, off_t at), (file, bytes, count, at),
        before_descriptor(file))
STEP(ssize_t, pwrite64, (int file, const void *bytes, size_t count, off64_t at), (file, bytes, count, at),
        before_descriptor(file))
STEP(int, ftruncate, (int file, off_t length), (file, length), before_descriptor(file))
STEP(int, ftruncate64, (int file, off64_t length), (file, length), before_descriptor(file))
STEP(int, rename, (const char *from, const char *to), (from, to), before(to))
STEP(int, link, (const char *from, const char *to), (from, to), before(to))
STEP(int, unlink, (const char *path), (path), before(path))
STEP(int, mkdir, (const char *path, mode_t mode), (path, mode), before(path))
STEP(int, rmdir, (const char *path), (path), before(path))
