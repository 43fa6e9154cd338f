/* Copies the memory that some values reach, breadth first; RecordedCallFile reads the result.
 * The kernel does the reading, so a wild pointer gives no bytes, and no sanitizer sees it. */

/* Bytes from `address - lead`, padded to a multiple of 8, follow it. */
struct block {
  unsigned long long address;
  unsigned lead, size;
  unsigned heap; /* the size of the allocation that seems to start at the address, or 0 */
  unsigned type; /* an index into the table of PointerTable */
};

/* One block for each root follows it, and then those that pointers reach. */
struct snapshot {
  unsigned site, size;
};

struct capture {
  const unsigned *types;
  char *start, *end, *limit;
  int blocks_left;
};

enum { word = sizeof(long), lead_bytes = 24, window_bytes = 1024, max_block_bytes = 8192 };

/* How far pointers are followed beyond the first element of a block. */
enum { followed_in_heap = 512, followed_elsewhere = 32 };

static char *bytes_of(struct block *block) { return (char *)(block + 1) + block->lead; }

static struct block *after(struct block *block) {
  return (struct block *)((char *)(block + 1) + (block->lead + block->size + 7) / 8 * 8);
}

static unsigned long word_at(const char *place) {
  unsigned long value;
  __builtin_memcpy(&value, place, sizeof value);
  return value;
}

/* The allocator of glibc writes the size before a block. Other data may look the same. */
static unsigned heap_size(struct block *block) {
  unsigned long size = block->lead >= word ? word_at(bytes_of(block) - word) & ~5ul : 0;
  int plausible = block->address % 16 == 0 && size % 16 == 0 && size >= 4 * word && size < 1 << 20;
  return plausible ? size - word : 0;
}

static void read_block(struct block *block, unsigned long size, const char *limit) {
  unsigned long room = limit - bytes_of(block);
  size = size < max_block_bytes ? size : max_block_bytes;
  size = block->lead + (size < room ? size : room);
  size = read_memory(block + 1, block->address - block->lead, size);
  block->size = size > block->lead ? size - block->lead : 0;
}

static struct block *add_block(struct capture *capture, unsigned long address, unsigned type) {
  struct block *block = (struct block *)capture->end;
  block->address = address;
  block->lead = block->size = block->heap = 0;
  block->type = type;
  return block;
}

static void follow(struct capture *capture, unsigned long address, unsigned type) {
  if (address < 1 << 16 || (unsigned long long)address >> 47 || capture->blocks_left <= 0 ||
      capture->limit - capture->end < window_bytes)
    return;
  for (struct block *each = (void *)capture->start; (char *)each < capture->end; each = after(each))
    if (each->address == address && each->type == type) return;
  capture->blocks_left--;
  struct block *block = add_block(capture, address, type);
  unsigned size = capture->types[type];
  block->lead = address % page_bytes < lead_bytes ? address % page_bytes : lead_bytes;
  read_block(block, size < window_bytes ? window_bytes : size, capture->limit);
  unsigned heap = block->size ? heap_size(block) : 0;
  if (heap >= size) {
    block->heap = heap;
    if (heap > block->size) read_block(block, heap, capture->limit);
    if (heap < block->size && size > 1) block->size = heap; /* text may follow a false size */
  }
  if (block->size) capture->end = (char *)after(block);
}

static void follow_pointers(struct capture *capture, struct block *block) {
  const unsigned *type = capture->types + block->type, *pointers = type + 2;
  unsigned size = type[0], count = type[1];
  unsigned followed = block->heap ? followed_in_heap : followed_elsewhere;
  for (unsigned at = 0; count && (at == 0 || at + size <= followed); at += size)
    for (unsigned i = 0; i < count && at + pointers[2 * i] + word <= block->size; i++)
      follow(capture, word_at(bytes_of(block) + at + pointers[2 * i]), pointers[2 * i + 1]);
}

/* Returns the size of the snapshot. The list at `types[list]` has the number of roots, and their
 * types. `room` is a multiple of 8, and enough for the heads of their blocks. */
static unsigned take_snapshot(struct snapshot *snapshot, unsigned room, int blocks,
                              const unsigned *types, unsigned list, const void **roots) {
  struct capture capture;
  capture.types = types;
  capture.start = capture.end = (char *)(snapshot + 1);
  capture.limit = (char *)snapshot + room;
  capture.blocks_left = blocks;
  for (unsigned i = 0, count = types[list]; i < count; i++) {
    struct block *block = add_block(&capture, (unsigned long)roots[i], types[list + 1 + i]);
    if (roots[i])
      read_block(block, types[block->type], capture.limit - (count - 1 - i) * sizeof *block);
    capture.end = (char *)after(block);
  }
  for (struct block *each = (void *)capture.start; (char *)each < capture.end; each = after(each))
    follow_pointers(&capture, each);
  return snapshot->size = capture.end - (char *)snapshot;
}
