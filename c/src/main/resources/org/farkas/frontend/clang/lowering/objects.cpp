/* Objects of the compiled library that entries pass to units. */
#if defined(_GLIBCXX_ISTREAM) || defined(_GLIBCXX_OSTREAM)
#pragma push_macro("min")
#pragma push_macro("max")
#undef min
#undef max
#include <sstream>
#pragma pop_macro("min")
#pragma pop_macro("max")
#ifdef FARKAS_BITCODE
/* Output is ignored, so a std::ostringstream needs only its virtual base and destructors. */
static const struct {
  long base, top, type;
  void (*destroy)(void *), (*release)(void *);
} __farkas_cxx_output_table = {sizeof(void *), 0, 0, __farkas_cxx_nothing, __farkas_cxx__ZdlPv};
extern "C" void __farkas_cxx_output_stream(const void **stream) {
  *stream = &__farkas_cxx_output_table.destroy;
}
#endif
#endif

#ifdef FARKAS_BITCODE
/* Of the two categories of errors only the addresses are known; reading them is unsupported. */
extern "C" {
const void *__farkas_cxx__ZNSt3_V216generic_categoryEv() { return __farkas_cxx_library_type + 8; }
const void *__farkas_cxx__ZNSt3_V215system_categoryEv() { return __farkas_cxx_library_type + 16; }
}
#endif
