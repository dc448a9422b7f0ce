/*
 * The least that a file system of a corosync cluster does, to be measured beside ours.
 *
 *     cpg_tree DATABASE FOLDER
 *
 * Runs on each node, and is mounted on the folder. A change is one message to all, and one transaction in the database of
 * each; who made it is answered when its own node is done. Names are kept in memory, contents in the database only: files can
 * be written, renamed and deleted, but not read or listed. A write stores the whole file, which then ends with that write.
 * Prints "ready" on standard output, and exits on SIGTERM.
 */
#define _GNU_SOURCE
#include <corosync/cpg.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/fuse.h>
#include <pthread.h>
#include <signal.h>
#include <sqlite3.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

enum { REQUEST_BYTES = 1 << 18, WRITE_BYTES = 1 << 17, BUCKETS = 1 << 20, SECONDS_CACHED = 1, READERS = 2 };

enum kind { MAKE, WRITE, TRUNCATE, RENAME, DELETE };

/* What waits for its message. */
struct answer {
    struct fuse_out_header header;
    char body[sizeof(struct fuse_entry_out) + sizeof(struct fuse_open_out)];
};

/* Followed by the name with its NUL, and by the content; that of a renamed entry is its name before. */
struct change {
    struct answer *answer;
    uint64_t inode;
    uint64_t parent;
    uint64_t parent_before;
    uint64_t offset;
    uint32_t kind;
    uint32_t name_bytes;
    uint32_t content_bytes;
};

struct entry {
    struct entry *next;
    uint64_t parent;
    uint64_t inode;
    char name[];
};

static int device = -1;
static const char *folder;
static cpg_handle_t group;
static uint32_t self;
static pthread_mutex_t sending = PTHREAD_MUTEX_INITIALIZER;

static struct entry *entries[BUCKETS];
static pthread_mutex_t names = PTHREAD_MUTEX_INITIALIZER;
static uint64_t last_inode = FUSE_ROOT_ID; /* but for the node, which is in the upper half */

static sqlite3 *database;
static sqlite3_stmt *begin, *commit, *mark, *load, *changes[DELETE + 1];
static int64_t version;

static void end(int code) {
    if (device >= 0) {
        umount2(folder, MNT_DETACH);
    }
    _exit(code);
}

static void stop(int number) {
    (void)number;
    end(0);
}

static void fail(const char *what, const char *why) {
    fprintf(stderr, "cpg_tree: %s: %s\n", what, why);
    end(1);
}

/* ---- names; directories have odd inodes, as the root has */

static struct entry **place(uint64_t parent, const char *name) {
    uint64_t hash = parent;
    for (const char *at = name; *at != '\0'; at++) {
        hash = hash * 33 + (unsigned char)*at;
    }
    struct entry **found = &entries[hash % BUCKETS];
    while (*found != NULL && ((*found)->parent != parent || strcmp((*found)->name, name) != 0)) {
        found = &(*found)->next;
    }
    return found;
}

/* 0 if there is none. */
static uint64_t find(uint64_t parent, const char *name) {
    pthread_mutex_lock(&names);
    struct entry *found = *place(parent, name);
    uint64_t inode = found == NULL ? 0 : found->inode;
    pthread_mutex_unlock(&names);
    return inode;
}

static void put(uint64_t parent, const char *name, uint64_t inode) {
    struct entry *added = malloc(sizeof *added + strlen(name) + 1);
    pthread_mutex_lock(&names);
    struct entry **found = place(parent, name);
    *added = (struct entry){.next = *found == NULL ? NULL : (*found)->next, .parent = parent, .inode = inode};
    strcpy(added->name, name);
    free(*found);
    *found = added;
    pthread_mutex_unlock(&names);
}

static void forget(uint64_t parent, const char *name) {
    pthread_mutex_lock(&names);
    struct entry **found = place(parent, name);
    struct entry *taken = *found;
    if (taken != NULL) {
        *found = taken->next;
        free(taken);
    }
    pthread_mutex_unlock(&names);
}

static struct fuse_attr attributes(uint64_t inode) {
    int is_directory = inode % 2 == 1;
    return (struct fuse_attr){
        .ino = inode, .mode = is_directory ? S_IFDIR | 0755 : S_IFREG | 0644, .nlink = 1, .blksize = 4096};
}

/* ---- the database, written by the thread that receives */

static sqlite3_stmt *prepare(const char *sql) {
    sqlite3_stmt *statement;
    if (sqlite3_prepare_v2(database, sql, -1, &statement, NULL) != SQLITE_OK) {
        fail(sql, sqlite3_errmsg(database));
    }
    return statement;
}

static void run(sqlite3_stmt *statement) {
    if (sqlite3_step(statement) != SQLITE_DONE) {
        fail("database", sqlite3_errmsg(database));
    }
    sqlite3_reset(statement);
}

static void open_database(const char *path) {
    if (sqlite3_open(path, &database) != SQLITE_OK
        || sqlite3_exec(
               database,
               "PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL;"
               "CREATE TABLE tree (inode INTEGER PRIMARY KEY NOT NULL, parent INTEGER NOT NULL, version INTEGER NOT NULL,"
               " name TEXT NOT NULL, data BLOB)",
               NULL, NULL, NULL)
               != SQLITE_OK) {
        fail(path, sqlite3_errmsg(database));
    }
    begin = prepare("BEGIN");
    commit = prepare("COMMIT");
    mark = prepare("REPLACE INTO tree VALUES (0, 0, ?1, '__version__', NULL)");
    changes[MAKE] = prepare("REPLACE INTO tree VALUES (?2, ?3, ?1, ?4, ?5)");
    changes[WRITE] = prepare("UPDATE tree SET version = ?1, data = ?5 WHERE inode = ?2");
    changes[TRUNCATE] = prepare("UPDATE tree SET version = ?1, data = NULL WHERE inode = ?2");
    changes[RENAME] = prepare("UPDATE tree SET version = ?1, parent = ?3, name = ?4 WHERE inode = ?2");
    changes[DELETE] = prepare("DELETE FROM tree WHERE inode = ?2");
    load = prepare("SELECT data FROM tree WHERE inode = ?1");
}

/* Binds the content of a file after a write. */
static void bind_content(sqlite3_stmt *statement, const struct change *change, const char *written) {
    if (change->offset == 0) {
        sqlite3_bind_blob(statement, 5, written, (int)change->content_bytes, SQLITE_STATIC);
        return;
    }
    size_t bytes = change->offset + change->content_bytes;
    char *content = calloc(1, bytes);
    if (content == NULL) {
        fail("write", strerror(errno));
    }
    sqlite3_bind_int64(load, 1, (int64_t)change->inode);
    if (sqlite3_step(load) == SQLITE_ROW && sqlite3_column_bytes(load, 0) > 0) {
        size_t stored = (size_t)sqlite3_column_bytes(load, 0);
        memcpy(content, sqlite3_column_blob(load, 0), stored < change->offset ? stored : change->offset);
    }
    sqlite3_reset(load);
    memcpy(content + change->offset, written, change->content_bytes);
    sqlite3_bind_blob(statement, 5, content, (int)bytes, free);
}

/* Commits a change. A rename deletes the inode that it replaces, unless that is 0, in the same transaction. */
static void store(const struct change *change, uint64_t replaced) {
    const char *name = (const char *)(change + 1);
    sqlite3_stmt *statement = changes[change->kind];
    version++;
    run(begin);
    if (replaced != 0) {
        sqlite3_bind_int64(changes[DELETE], 2, (int64_t)replaced);
        run(changes[DELETE]);
    }
    sqlite3_bind_int64(statement, 1, version);
    sqlite3_bind_int64(statement, 2, (int64_t)change->inode);
    if (change->kind == MAKE || change->kind == RENAME) {
        sqlite3_bind_int64(statement, 3, (int64_t)change->parent);
        sqlite3_bind_text(statement, 4, name, -1, SQLITE_STATIC);
    }
    if (change->kind == MAKE || change->kind == WRITE) {
        bind_content(statement, change, name + change->name_bytes);
    }
    run(statement);
    sqlite3_bind_int64(mark, 1, version);
    run(mark);
    run(commit);
}

/* ---- the group */

static void reply(const struct answer *answer) {
    if (write(device, answer, answer->header.len) < 0 && errno != ENOENT) { /* who asked is gone */
        fail("/dev/fuse", strerror(errno));
    }
}

static void deliver(
    cpg_handle_t handle, const struct cpg_name *name, uint32_t node, uint32_t process, void *message, size_t bytes) {
    (void)handle, (void)name, (void)bytes;
    const struct change *change = message;
    const char *entry = (const char *)(change + 1);
    uint64_t replaced = 0;
    if (change->kind == RENAME) {
        forget(change->parent_before, entry + change->name_bytes);
        replaced = find(change->parent, entry);
    }
    if (change->kind == DELETE) {
        forget(change->parent, entry);
    }
    if (change->kind == MAKE || change->kind == RENAME) {
        put(change->parent, entry, change->inode);
    }
    store(change, replaced);
    if (node == self && process == (uint32_t)getpid()) {
        reply(change->answer);
        free(change->answer);
    }
}

/* Repeats a call while corosync is busy. The pause grows to about 10 ms, so that waiting does not slow down a membership change. */
#define RETRY(result, call) \
    for (int micros = 50; ((result) = (call)) == CS_ERR_TRY_AGAIN; micros += micros < 10000 ? micros / 4 : 0) usleep(micros)

static void join(void) {
    cpg_callbacks_t callbacks = {.cpg_deliver_fn = deliver};
    struct cpg_name name = {.length = 8, .value = "cpg_tree"};
    int result;
    RETRY(result, cpg_initialize(&group, &callbacks));
    if (result == CS_OK) {
        RETRY(result, cpg_join(group, &name));
    }
    if (result == CS_OK) {
        RETRY(result, cpg_local_get(group, &self));
    }
    if (result != CS_OK) {
        fail("corosync", "does not take this process into its group");
    }
}

static void send_change(struct change change, const char *name, const void *content) {
    change.name_bytes = (uint32_t)strlen(name) + 1;
    struct iovec parts[] = {
        {&change, sizeof change}, {(void *)name, change.name_bytes}, {(void *)content, change.content_bytes}};
    int result;
    pthread_mutex_lock(&sending);
    RETRY(result, cpg_mcast_joined(group, CPG_TYPE_AGREED, parts, 3));
    pthread_mutex_unlock(&sending);
    if (result != CS_OK) {
        fail("corosync", "does not take a message");
    }
}

/* ---- requests of the kernel, <linux/fuse.h> */

static struct answer *answer_to(uint64_t unique, const void *body, size_t bytes) {
    struct answer *answer = calloc(1, sizeof *answer);
    answer->header = (struct fuse_out_header){.len = (uint32_t)(sizeof answer->header + bytes), .unique = unique};
    memcpy(answer->body, body, bytes);
    return answer;
}

static void reply_now(uint64_t unique, int error, const void *body, size_t bytes) {
    struct answer *answer = answer_to(unique, body, bytes);
    answer->header.error = -error;
    reply(answer);
    free(answer);
}

static struct fuse_entry_out known(uint64_t inode) {
    return (struct fuse_entry_out){
        .nodeid = inode, .entry_valid = SECONDS_CACHED, .attr_valid = SECONDS_CACHED, .attr = attributes(inode)};
}

static void make(const struct fuse_in_header *request, const char *name, int is_directory) {
    struct {
        struct fuse_entry_out entry;
        struct fuse_open_out file;
    } made = {.file = {.open_flags = FOPEN_DIRECT_IO}};
    uint64_t number = (uint64_t)self << 32 | __atomic_add_fetch(&last_inode, 1, __ATOMIC_RELAXED);
    made.entry = known(2 * number + (is_directory ? 1 : 0));
    struct answer *answer = answer_to(request->unique, &made, is_directory ? sizeof made.entry : sizeof made);
    send_change(
        (struct change){.answer = answer, .kind = MAKE, .inode = made.entry.nodeid, .parent = request->nodeid}, name, NULL);
}

static void serve_one(const struct fuse_in_header *request) {
    const void *argument = request + 1;
    uint64_t unique = request->unique;
    switch (request->opcode) {
    case FUSE_INIT: {
        const struct fuse_init_in *offer = argument;
        struct fuse_init_out taken = {
            .major = FUSE_KERNEL_VERSION,
            .minor = offer->minor < FUSE_KERNEL_MINOR_VERSION ? offer->minor : FUSE_KERNEL_MINOR_VERSION,
            .flags = FUSE_BIG_WRITES | FUSE_MAX_PAGES | FUSE_PARALLEL_DIROPS,
            .max_write = WRITE_BYTES,
            .max_pages = WRITE_BYTES / 4096};
        reply_now(unique, 0, &taken, sizeof taken);
        break;
    }
    case FUSE_LOOKUP: {
        uint64_t inode = find(request->nodeid, argument);
        struct fuse_entry_out entry = known(inode);
        reply_now(unique, inode == 0 ? ENOENT : 0, &entry, inode == 0 ? 0 : sizeof entry);
        break;
    }
    case FUSE_GETATTR: {
        struct fuse_attr_out known_now = {.attr_valid = SECONDS_CACHED, .attr = attributes(request->nodeid)};
        reply_now(unique, 0, &known_now, sizeof known_now);
        break;
    }
    case FUSE_SETATTR: { /* a file that is opened with truncation */
        struct fuse_attr_out cut = {.attr_valid = SECONDS_CACHED, .attr = attributes(request->nodeid)};
        struct answer *answer = answer_to(unique, &cut, sizeof cut);
        send_change((struct change){.answer = answer, .kind = TRUNCATE, .inode = request->nodeid}, "", NULL);
        break;
    }
    case FUSE_MKDIR:
        make(request, (const char *)argument + sizeof(struct fuse_mkdir_in), 1);
        break;
    case FUSE_CREATE:
        make(request, (const char *)argument + sizeof(struct fuse_create_in), 0);
        break;
    case FUSE_OPEN: {
        struct fuse_open_out file = {.open_flags = FOPEN_DIRECT_IO};
        reply_now(unique, 0, &file, sizeof file);
        break;
    }
    case FUSE_WRITE: {
        const struct fuse_write_in *part = argument;
        struct fuse_write_out written = {.size = part->size};
        struct change change = {
            .answer = answer_to(unique, &written, sizeof written),
            .kind = WRITE,
            .inode = request->nodeid,
            .offset = part->offset,
            .content_bytes = part->size};
        send_change(change, "", part + 1);
        break;
    }
    case FUSE_RENAME: {
        const struct fuse_rename_in *move = argument;
        const char *from = (const char *)(move + 1);
        const char *to = from + strlen(from) + 1;
        struct change change = {
            .answer = answer_to(unique, "", 0),
            .kind = RENAME,
            .inode = find(request->nodeid, from),
            .parent = move->newdir,
            .parent_before = request->nodeid,
            .content_bytes = (uint32_t)strlen(from) + 1};
        send_change(change, to, from);
        break;
    }
    case FUSE_UNLINK:
    case FUSE_RMDIR: { /* does not check that a directory is empty */
        uint64_t inode = find(request->nodeid, argument);
        if (inode == 0) {
            reply_now(unique, ENOENT, "", 0);
            break;
        }
        struct change change = {.answer = answer_to(unique, "", 0), .kind = DELETE, .inode = inode, .parent = request->nodeid};
        send_change(change, argument, NULL);
        break;
    }
    case FUSE_RELEASE:
        reply_now(unique, 0, "", 0);
        break;
    case FUSE_FORGET:
    case FUSE_BATCH_FORGET:
        break; /* has no answer */
    default:
        reply_now(unique, ENOSYS, "", 0);
    }
}

static void *serve(void *nothing) {
    char *request = malloc(REQUEST_BYTES);
    for (;;) {
        if (read(device, request, REQUEST_BYTES) > 0) {
            serve_one((const struct fuse_in_header *)request);
        } else if (errno == ENODEV) {
            _exit(0); /* unmounted */
        }
    }
    return nothing;
}

static void mount_folder(void) {
    char options[128];
    int opened = open("/dev/fuse", O_RDWR | O_CLOEXEC);
    snprintf(options, sizeof options, "fd=%d,rootmode=40000,user_id=0,group_id=0,default_permissions", opened);
    if (opened < 0 || mount("cpg_tree", folder, "fuse.cpg_tree", MS_NOSUID | MS_NODEV, options) != 0) {
        fail(folder, strerror(errno));
    }
    device = opened;
}

int main(int count, char **words) {
    if (count != 3) {
        fputs("usage: cpg_tree DATABASE FOLDER\n", stderr);
        return 2;
    }
    folder = words[2];
    open_database(words[1]);
    join();
    signal(SIGTERM, stop);
    mount_folder();
    for (int i = 0; i < READERS; i++) {
        pthread_t thread;
        pthread_create(&thread, NULL, serve, NULL);
    }
    puts("ready");
    fflush(stdout);
    cpg_dispatch(group, CS_DISPATCH_BLOCKING);
    fail("corosync", "is gone");
}
