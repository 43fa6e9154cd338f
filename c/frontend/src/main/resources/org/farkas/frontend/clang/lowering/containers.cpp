/* The parts of std::list and of the unordered containers that libstdc++ has compiled. Hashes and
   numbers of buckets must be those of the library, because they decide the order of elements. */
#ifdef _STL_LIST_H
inline void std::__detail::_List_node_base::_M_hook(_List_node_base *const next) noexcept {
  _M_next = next;
  _M_prev = next->_M_prev;
  _M_prev->_M_next = next->_M_prev = this;
}
inline void std::__detail::_List_node_base::_M_unhook() noexcept {
  _M_prev->_M_next = _M_next;
  _M_next->_M_prev = _M_prev;
}
inline void std::__detail::_List_node_base::_M_transfer(_List_node_base *const first,
                                                        _List_node_base *const last) noexcept {
  if (this != last) {
    _List_node_base *before = _M_prev;
    last->_M_prev->_M_next = this;
    first->_M_prev->_M_next = last;
    before->_M_next = first;
    _M_prev = last->_M_prev;
    last->_M_prev = first->_M_prev;
    first->_M_prev = before;
  }
}
inline void std::__detail::_List_node_base::_M_reverse() noexcept {
  _List_node_base *node = this;
  do {
    _List_node_base *next = node->_M_next;
    node->_M_next = node->_M_prev;
    node = node->_M_prev = next;
  } while (node != this);
}
inline void std::__detail::_List_node_base::swap(_List_node_base &one,
                                                 _List_node_base &other) noexcept {
  _List_node_base kept;
  kept._M_next = kept._M_prev = &kept;
  _List_node_base *order[] = {&kept, &one, &other, &kept};
  for (int i = 0; i < 3; i++) {
    if (order[i + 1]->_M_next != order[i + 1]) {
      order[i]->_M_transfer(order[i + 1]->_M_next, order[i + 1]);
    }
  }
}
#endif

#ifdef _HASHTABLE_POLICY_H
FARKAS_UNSUPPORTED(__farkas_many_buckets, "an unordered container with more than 1109 buckets")
static const unsigned short __farkas_cxx_primes[] = {
    2,   3,   5,   7,   11,  13,  17,  19,  23,  29,  31,  37,  41,  43,   47,   53,
    59,  61,  67,  71,  73,  79,  83,  89,  97,  103, 109, 113, 127, 137,  139,  149,
    157, 167, 179, 193, 199, 211, 227, 241, 257, 277, 293, 313, 337, 359,  383,  409,
    439, 467, 503, 541, 577, 619, 661, 709, 761, 823, 887, 953, 1031, 1109, 0};
inline std::size_t std::__detail::_Prime_rehash_policy::_M_next_bkt(std::size_t least) const {
  if (least == 0) {
    return 1;
  }
  for (const unsigned short *prime = __farkas_cxx_primes; *prime; prime++) {
    if (*prime >= least) {
      _M_next_resize = __builtin_floor(*prime * (double)_M_max_load_factor);
      return *prime;
    }
  }
  __farkas_many_buckets(nullptr);
  return least;
}
inline std::pair<bool, std::size_t> std::__detail::_Prime_rehash_policy::_M_need_rehash(
    std::size_t buckets, std::size_t elements, std::size_t added) const {
  std::size_t all = elements + added;
  if (all > _M_next_resize) {
    double needed = (_M_next_resize == 0 && all < 11 ? 11 : all) / (double)_M_max_load_factor;
    if (needed >= buckets) {
      std::size_t least = __builtin_floor(needed) + 1;
      return {true, _M_next_bkt(least > 2 * buckets ? least : 2 * buckets)};
    }
    _M_next_resize = __builtin_floor(buckets * (double)_M_max_load_factor);
  }
  return {false, 0};
}
#endif

#if defined(_HASH_BYTES_H) && __SIZEOF_SIZE_T__ == 8
/* MurmurHash64A, by Austin Appleby. */
inline std::size_t std::_Hash_bytes(const void *start, std::size_t size, std::size_t seed) {
  const std::size_t factor = 0xc6a4a7935bd1e995;
  const unsigned char *bytes = (const unsigned char *)start;
  std::size_t hash = seed ^ size * factor;
  for (; size >= 8; size -= 8, bytes += 8) {
    std::size_t word;
    __builtin_memcpy(&word, bytes, 8);
    word *= factor;
    hash = (hash ^ (word ^ word >> 47) * factor) * factor;
  }
  if (size > 0) {
    for (std::size_t i = 0; i < size; i++) {
      hash ^= (std::size_t)bytes[i] << 8 * i;
    }
    hash *= factor;
  }
  hash = (hash ^ hash >> 47) * factor;
  return hash ^ hash >> 47;
}
#endif
