/*
 * Usage: block-writer STATUS-FILE DISK...
 *
 * Writes numbered blocks synchronously to the disks in turn, between 48 and 64 MiB, and keeps reading all of them back. The number
 * determines a block's place and content, so the highest number on the disks determines what every block must contain. This exposes
 * corrupt, lost and misplaced writes, and disks of different ages, also after a restart.
 *
 * STATUS-FILE holds "found=F writes=W scans=S errors=E": the highest number at the start, the last acknowledged number, the complete
 * read passes, and the bad blocks and failed calls. Each error is also printed. The area must initially contain zeros.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

enum {
    MAX_DISKS = 8,
    AREA_START = 48 << 20,
    BLOCK_BYTES = 4096,
    BLOCKS = 4096,
    /* Odd, so that the writes visit every block of a disk before they repeat. */
    STRIDE = 1237,
    CHUNK_BLOCKS = 128,
    CHUNKS = BLOCKS / CHUNK_BLOCKS,
    PAUSE_MICROS = 30000,
};

struct block {
    _Alignas(BLOCK_BYTES) uint64_t words[BLOCK_BYTES / sizeof(uint64_t)];
};

static struct disk {
    const char *name;
    int file;
    uint64_t expected[BLOCKS];
    bool reported[BLOCKS];
} disks[MAX_DISKS];

static int disk_count;
static uint64_t found, writes, scans, errors;
static struct block chunk[CHUNK_BLOCKS];

static struct disk *disk_of(uint64_t number) {
    return &disks[number % disk_count];
}

static int index_of(uint64_t number) {
    return (int)(number / disk_count * STRIDE % BLOCKS);
}

static off_t offset_of(int index) {
    return AREA_START + (off_t)index * BLOCK_BYTES;
}

/* The first word is the number, and the others follow from it by xorshift. Number 0 gives the zeros of an unwritten block. */
static void generate(struct block *block, uint64_t number) {
    for (size_t i = 0; i < sizeof block->words / sizeof number; i++) {
        block->words[i] = number;
        number ^= number << 13;
        number ^= number >> 7;
        number ^= number << 17;
    }
}

static bool is_block(const struct block *block, uint64_t number) {
    struct block wanted;
    generate(&wanted, number);
    return memcmp(block, &wanted, sizeof wanted) == 0;
}

static bool transferred(ssize_t result, int count, const char *action, const struct disk *disk, int index) {
    if (result == (ssize_t)count * BLOCK_BYTES) {
        return true;
    }
    errors++;
    printf("%s: cannot %s block %d: %s\n", disk->name, action, index, result < 0 ? strerror(errno) : "short transfer");
    return false;
}

static bool read_blocks(const struct disk *disk, int first, int count) {
    return transferred(pread(disk->file, chunk, (size_t)count * BLOCK_BYTES, offset_of(first)), count, "read", disk, first);
}

static void verify(struct disk *disk, int first, int count) {
    if (!read_blocks(disk, first, count)) {
        return;
    }
    for (int i = 0; i < count; i++) {
        int index = first + i;
        uint64_t actual = chunk[i].words[0];
        if (!disk->reported[index] && !is_block(&chunk[i], disk->expected[index])) {
            disk->reported[index] = true;
            errors++;
            printf("%s: block %d must hold write %" PRIu64 ", but ", disk->name, index, disk->expected[index]);
            if (is_block(&chunk[i], actual)) {
                printf("holds write %" PRIu64 "\n", actual);
            } else {
                puts("is corrupt");
            }
        }
    }
}

static void verify_next_chunk(void) {
    static int next;
    verify(&disks[next / CHUNKS], next % CHUNKS * CHUNK_BLOCKS, CHUNK_BLOCKS);
    next = (next + 1) % (disk_count * CHUNKS);
    scans += next == 0;
}

/* Finds the last write of an earlier run, and derives the expected contents. */
static void recover(void) {
    for (struct disk *disk = disks; disk < disks + disk_count; disk++) {
        for (int first = 0; first < BLOCKS && read_blocks(disk, first, CHUNK_BLOCKS); first += CHUNK_BLOCKS) {
            for (int i = 0; i < CHUNK_BLOCKS; i++) {
                if (chunk[i].words[0] > found && is_block(&chunk[i], chunk[i].words[0])) {
                    found = chunk[i].words[0];
                }
            }
        }
    }
    uint64_t capacity = (uint64_t)disk_count * BLOCKS;
    for (uint64_t number = found; number > 0 && found - number < capacity; number--) {
        disk_of(number)->expected[index_of(number)] = number;
    }
    writes = found;
}

/* Verifies the old content first, because the write would hide its corruption. */
static void write_next_block(void) {
    uint64_t number = writes + 1;
    struct disk *disk = disk_of(number);
    int index = index_of(number);
    verify(disk, index, 1);
    generate(chunk, number);
    if (transferred(pwrite(disk->file, chunk, BLOCK_BYTES, offset_of(index)), 1, "write", disk, index)) {
        disk->expected[index] = writes = number;
        disk->reported[index] = false;
    }
}

static bool publish(const char *path) {
    char temporary[4096];
    snprintf(temporary, sizeof temporary, "%s.new", path);
    FILE *file = fopen(temporary, "w");
    if (file == NULL) {
        return false;
    }
    fprintf(file, "found=%" PRIu64 " writes=%" PRIu64 " scans=%" PRIu64 " errors=%" PRIu64 "\n", found, writes, scans, errors);
    return fclose(file) == 0 && rename(temporary, path) == 0;
}

int main(int count, char **arguments) {
    disk_count = count - 2;
    if (disk_count < 1 || disk_count > MAX_DISKS) {
        fprintf(stderr, "Usage: block-writer STATUS-FILE DISK... (at most %d disks)\n", MAX_DISKS);
        return 2;
    }
    setlinebuf(stdout);
    for (int i = 0; i < disk_count; i++) {
        disks[i].name = arguments[2 + i];
        disks[i].file = open(disks[i].name, O_RDWR | O_DIRECT | O_DSYNC);
        if (disks[i].file < 0) {
            perror(disks[i].name);
            return 1;
        }
    }
    recover();
    while (scans == 0) {
        verify_next_chunk();
    }
    while (publish(arguments[1])) {
        usleep(PAUSE_MICROS);
        write_next_block();
        verify_next_chunk();
    }
    perror(arguments[1]);
    return 1;
}
