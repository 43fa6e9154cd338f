#include <sys/mman.h>
/* Maps zeroed memory at the address of device registers (Linux). */
template <typename T> T &farkas_registers(unsigned long address) {
  static std::vector<unsigned long> mapped;
  for (unsigned long page = address / 4096 * 4096; page < address + sizeof(T); page += 4096) {
    bool known = false;
    for (unsigned long each : mapped) known |= each == page;
    void *wanted = reinterpret_cast<void *>(page);
    if (!known && mmap(wanted, 4096, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED_NOREPLACE, -1, 0) != wanted) {
      std::puts("cannot map memory at the address of the device registers; build with -fPIE -pie");
      std::abort();
    }
    if (!known) mapped.push_back(page);
  }
  return *static_cast<T *>(std::memset(reinterpret_cast<void *>(address), 0, sizeof(T)));
}
