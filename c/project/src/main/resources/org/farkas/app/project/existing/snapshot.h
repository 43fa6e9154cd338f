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

/* The pages that the current snapshot has read. Most blocks share theirs with others, and a system
 * call for each block would take most of the time of a short test. */
enum { max_pages = 12 };
static char pages[max_pages][page_bytes];
static unsigned long page_addresses[max_pages];
static unsigned pages_read;

/* Returns a copy of the page, or 0 if it is not readable. */
static const char *page_at(unsigned long address) {
  for (unsigned i = 0; i < pages_read && i < max_pages; i++)
    if (page_addresses[i] == address) return pages[i];
  unsigned next = pages_read % max_pages;
  if (!read_memory(pages[next], address, page_bytes)) return 0;
  pages_read++;
  page_addresses[next] = address;
  return pages[next];
}

/* Copies memory as far as it is readable. Returns the number of bytes. */
static unsigned long copy_readable(void *to, unsigned long address, unsigned long size) {
  unsigned long done = 0;
  while (done < size) {
    unsigned long offset = (address + done) % page_bytes, part = page_bytes - offset;
    const char *from = page_at(address + done - offset);
    if (!from) break;
    from += offset;
    part = part < size - done ? part : size - done;
    done += part;
    __asm__ volatile("rep movsb" : "+D"(to), "+S"(from), "+c"(part) : : "memory");
  }
  return done;
}

static void read_block(struct block *block, unsigned long size, const char *limit) {
  unsigned long room = limit - bytes_of(block);
  size = size < max_block_bytes ? size : max_block_bytes;
  size = block->lead + (size < room ? size : room);
  size = copy_readable(block + 1, block->address - block->lead, size);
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
  pages_read = 0;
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
