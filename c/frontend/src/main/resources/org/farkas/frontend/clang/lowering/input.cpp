/* std::cin. The input is a value and an outcome for each extraction, so no search has to parse
   digits. The machine assigns the value. The native program writes it as text and calls the real
   operator, and so does a suite, which finds the text by what is left in the two arrays. */
#ifdef _GLIBCXX_IOSTREAM
extern "C" {
unsigned long long __farkas_cin_value[16];
/* Before an extraction its outcome; after it, 16 times its kind more. The last is their number. */
unsigned char __farkas_cin_form[17];
static unsigned __farkas_cxx_extractions;
}

namespace __farkas_cin {
enum Kind { kSigned, kUnsigned, kFloat, kDouble, kCharacter, kWord };
/* Any other number is kValue. The input ends directly after kLast, and after each even outcome. */
enum Outcome { kValue, kLast, kNothing, kNoNumber, kTooHigh = 5, kTooLow = 7, kLongWord = 9 };

FARKAS_UNSUPPORTED(many, "more than 16 values from std::cin")
FARKAS_UNSUPPORTED(long_word, "a word from std::cin of more than 8 characters, or with a NUL")
FARKAS_UNSUPPORTED(other_stream, "input from a stream other than std::cin, or before main")

static bool is_space(unsigned char c) { return (c == ' ') | ((unsigned)c - '\t' < 5u); }

template <typename T> struct Number {
  static const Kind kind = T(-1) < T(1) ? kSigned : kUnsigned;
  static T highest() { return kind == kSigned ? T(~0ull >> (65 - 8 * sizeof(T))) : T(-1); }
  static T lowest() { return kind == kSigned ? T(-highest() - 1) : highest(); }
  static T of(unsigned long long &bits) {
    T value = T(bits);
    bits = value;
    return value;
  }
};
template <> bool Number<bool>::of(unsigned long long &bits) { return bits &= 1; }

template <typename T, typename Bits, Bits infinity> struct Floating {
  static const Kind kind = sizeof(T) == 4 ? kFloat : kDouble;
  static T highest() { return __builtin_bit_cast(T, Bits(infinity - 1)); }
  static T lowest() { return -highest(); }
  static T of(unsigned long long &bits) {
    bits = (bits & infinity) == infinity ? 0 : Bits(bits);
    return __builtin_bit_cast(T, Bits(bits));
  }
};
template <> struct Number<float> : Floating<float, unsigned, 0x7f800000u> {};
template <> struct Number<double> : Floating<double, unsigned long long, 0x7ffull << 52> {};

static unsigned next(Kind kind, unsigned outcomes) {
  if (__farkas_cxx_extractions >= 16) {
    many(nullptr);
  }
  unsigned char &form = __farkas_cin_form[__farkas_cxx_extractions++];
  unsigned outcome = kValue;
  if (form - 1u < outcomes) {
    outcome = form;
  }
  form = 16 * kind + outcome;
  __farkas_cin_form[16] = __farkas_cxx_extractions;
  return outcome;
}

static unsigned long long &bits() { return __farkas_cin_value[__farkas_cxx_extractions - 1]; }

/* Each of these takes the next input, assigns what the library would, and returns the outcome. */
template <typename T> unsigned take(T &to) {
  unsigned outcome = next(Number<T>::kind, kTooLow + 1);
  if (outcome <= kLast) {
    to = Number<T>::of(bits());
  } else if (outcome != kNothing) {
    to = outcome < kTooHigh ? T() : outcome < kTooLow ? Number<T>::highest() : Number<T>::lowest();
  }
  return outcome;
}

static unsigned take(char &to) {
  if (next(kCharacter, kNothing) == kNothing) {
    return kNothing;
  }
  __farkas_cin_form[__farkas_cxx_extractions - 1] = 16 * kCharacter; /* it never meets the end */
  unsigned char character = bits() ^ 'a'; /* so that the simplest input is a letter */
  bits() = is_space(character) ? '_' : character;
  to = bits();
  return kValue;
}

static unsigned take(std::string &to) {
  if (__farkas_cxx_extractions < 16 && __farkas_cin_form[__farkas_cxx_extractions] == kLongWord) {
    long_word(nullptr);
  }
  unsigned outcome = next(kWord, kNothing);
  if (outcome != kNothing) {
    char word[8] = {'_'};
    unsigned length = 0;
    for (char c; length < 8 && ((c = bits() >> 8 * length) != 0) & !is_space(c); length++) {
      word[length] = c;
    }
    __builtin_memcpy(&bits(), word, 8);
    to.assign(word, length + (length == 0));
  }
  return outcome;
}

/* All that inline code reads of a stream is the offset of its virtual base. */
struct Stream {
  const long *table;
  char base;
};
extern "C" {
static const long __farkas_cxx_cin_table[4] = {sizeof(void *)};
extern const Stream __farkas_cxx__ZSt3cin = {__farkas_cxx_cin_table + 3, 0};
static bool __farkas_cxx_cin_failed, __farkas_cxx_cin_ended;
}

static void require(const void *stream, const void *expected) {
  if (stream != expected || !__farkas_cxx_started) {
    other_stream(stream);
  }
}

template <typename T> void *extract(void *stream, T &to) {
  require(stream, &__farkas_cxx__ZSt3cin);
  if (__farkas_cxx_cin_failed | __farkas_cxx_cin_ended) {
    __farkas_cxx_cin_failed = true;
  } else if (unsigned outcome = take(to)) {
    __farkas_cxx_cin_failed = outcome != kLast;
    __farkas_cxx_cin_ended = (outcome == kLast) | (outcome % 2 == 0);
  }
  return stream;
}

#define FARKAS_STATE(method, value)                                                         \
  extern "C" bool __farkas_cxx__ZNKSt9basic_iosIcSt11char_traitsIcEE##method(void *base) { \
    require(base, &__farkas_cxx__ZSt3cin.base);                                             \
    return value;                                                                           \
  }
FARKAS_STATE(cvbEv, !__farkas_cxx_cin_failed)
FARKAS_STATE(ntEv, __farkas_cxx_cin_failed)
FARKAS_STATE(4failEv, __farkas_cxx_cin_failed)
FARKAS_STATE(3eofEv, __farkas_cxx_cin_ended)
FARKAS_STATE(4goodEv, !(__farkas_cxx_cin_failed | __farkas_cxx_cin_ended))

namespace __farkas_native_input {
struct Text : std::streambuf {
  char text[48];

  void write(unsigned outcome) {
    unsigned kind = __farkas_cin_form[__farkas_cxx_extractions - 1] / 16;
    int size = 0;
    if (outcome >= kTooHigh) {
      size = __builtin_sprintf(text, "%s%s", outcome < kTooLow ? "" : "-",
                               kind < kFloat ? "99999999999999999999" : "1e999");
    } else if (outcome >= kNoNumber) {
      text[size++] = '-';
    } else if (outcome == kNothing) {
    } else if (kind < kFloat) {
      size = __builtin_sprintf(text, kind == kSigned ? "%lld" : "%llu", bits());
    } else if (kind < kCharacter) {
      size = __builtin_sprintf(text, "%.17g", kind == kFloat ? Number<float>::of(bits())
                                                            : Number<double>::of(bits()));
    } else {
      do {
        text[size] = bits() >> 8 * size;
      } while (++size < 8 && bits() >> 8 * size);
    }
    if (outcome == kValue || (outcome != kLast && outcome % 2 != 0)) {
      text[size++] = '\n';
    }
    setg(text, text, text + size);
  }
};

template <typename T> void feed(std::istream &stream) {
  static Text buffer;
  if (&stream == &std::cin && stream.good()) {
    T unused;
    buffer.write(take(unused));
    stream.rdbuf(&buffer);
  }
}

} // namespace __farkas_native_input

#define FARKAS_EXTRACTION(symbol, T)                                                          \
  extern "C" void *__farkas_cxx_##symbol(void *stream, T &to) { return extract(stream, to); } \
  extern "C" void *__real_##symbol(std::istream &, T &);                                      \
  extern "C" void *__farkas_native_##symbol(std::istream &stream, T &to) {                    \
    __farkas_native_input::feed<T>(stream);                                                   \
    return __real_##symbol(stream, to);                                                       \
  }

FARKAS_EXTRACTION(_ZNSirsERb, bool)
FARKAS_EXTRACTION(_ZNSirsERs, short)
FARKAS_EXTRACTION(_ZNSirsERt, unsigned short)
FARKAS_EXTRACTION(_ZNSirsERi, int)
FARKAS_EXTRACTION(_ZNSirsERj, unsigned)
FARKAS_EXTRACTION(_ZNSirsERl, long)
FARKAS_EXTRACTION(_ZNSirsERm, unsigned long)
FARKAS_EXTRACTION(_ZNSirsERx, long long)
FARKAS_EXTRACTION(_ZNSirsERy, unsigned long long)
FARKAS_EXTRACTION(_ZNSirsERf, float)
FARKAS_EXTRACTION(_ZNSirsERd, double)
FARKAS_EXTRACTION(_ZStrsIcSt11char_traitsIcEERSt13basic_istreamIT_T0_ES6_RS3_, char)
FARKAS_EXTRACTION(_ZStrsIcSt11char_traitsIcESaIcEERSt13basic_istreamIT_T0_ES7_RNSt7__cxx1112basic_stringIS4_S5_T1_EE, std::string)
} // namespace __farkas_cin
#endif
