package org.farkas.frontend.clang.dialect;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The keywords of IAR, Keil, TI and SDCC compilers, and the macros that stand for them here. */
@NullMarked
final class VendorKeywords {
  /** They choose a memory, a calling convention or what the linker keeps. */
  private static final Pattern IGNORED =
      Pattern.compile(
          "__(no_init|root|ramfunc|interrupt|irq|fiq|swi|svc|arm|thumb|interwork|nested|task"
              + "|monitor|intrinsic|stackless|raw|save_reg20|persistent|ro_placement|absolute"
              + "|near|far|huge|tiny|near_func|far_func|(tiny|far|huge)?flash|eeprom|(ext_)?io"
              + "|generic|regvar|data(16|20|24)|saddr|callt|no_alloc|little_endian|cregister"
              + "|value_in_regs|softfp|pure|global_reg|[xip]data|reentrant|critical|using|at"
              + "|naked|banked|cmse_nonsecure_(entry|call))");

  private static final Set<String> WITH_ARGUMENTS =
      Set.of("__interrupt", "__swi", "__svc", "__global_reg", "__using", "__at");

  /** Keywords with a meaning here. The target's {@code <sys/cdefs.h>} defines some of them. */
  private static final Map<String, String> TRANSLATED =
      Map.ofEntries(
          Map.entry("__weak", "=__attribute__((weak))"),
          Map.entry("__packed", "=__attribute__((packed))"),
          Map.entry("__noreturn", "=__attribute__((noreturn))"),
          Map.entry("__used", "=__attribute__((used))"),
          Map.entry("__unused", "=__attribute__((unused))"),
          Map.entry("__noinline", "=__attribute__((noinline))"),
          Map.entry("__forceinline", "=__inline__"),
          Map.entry("__int64", "=long long"),
          Map.entry("__align", "(n)=__attribute__((aligned(n)))"),
          Map.entry("__aligned", "(n)=__attribute__((aligned(n)))"),
          Map.entry("__section", "(name)=__attribute__((section(name)))"));

  /** Keywords that other programs use as names. */
  private static final Pattern UNRESERVED =
      Pattern.compile("interrupt|far|near|huge|cregister|ioport|[xipb]data|code|data");

  /** The types of Keil C51. */
  private static final Map<String, String> TYPES_OF_8051 =
      Map.of(
          "sfr", "=volatile unsigned char",
          "sfr16", "=volatile unsigned short",
          "sbit", "=volatile _Bool",
          "bit", "=_Bool");

  private static final Pattern TYPE =
      Pattern.compile("void|char|short|int|long|float|double|(un)?signed|\\w+_t");

  private VendorKeywords() {}

  /** The keywords that remain in a preprocessed text, each with the rest of its {@code -D} flag. */
  static SortedMap<String, String> in(TokenEdits tokens) {
    Map<String, List<Integer>> uses = new HashMap<>();
    for (int i = 0; i < tokens.size(); i++) {
      if (tokens.isIdentifier(i) && tokens.isCode(i)) {
        uses.computeIfAbsent(tokens.at(i), _ -> new ArrayList<>()).add(i);
      }
    }
    SortedMap<String, String> found = new TreeMap<>();
    uses.forEach(
        (word, places) -> {
          if (places.stream().anyMatch(i -> tokens.at(i + 1).matches("[=.\\[-]"))) {
            return; // a variable or a member
          }
          boolean called = places.stream().allMatch(i -> tokens.at(i + 1).equals("("));
          if (IGNORED.matcher(word).matches()) {
            found.put(word, called && WITH_ARGUMENTS.contains(word) ? "(...)=" : "=");
          } else if (TRANSLATED.containsKey(word)) {
            found.put(word, TRANSLATED.get(word));
          } else if (UNRESERVED.matcher(word).matches()
              && places.stream().allMatch(i -> isQualifier(tokens, i))) {
            found.put(word, "=");
          } else if (TYPES_OF_8051.containsKey(word)
              && places.stream().allMatch(i -> tokens.isIdentifier(i + 1))
              && places.stream().noneMatch(i -> tokens.at(i - 1).matches("struct|union|enum"))) {
            found.put(word, TYPES_OF_8051.get(word));
          }
        });
    return found;
  }

  /** Whether a word stands where standard C allows no name. */
  private static boolean isQualifier(TokenEdits tokens, int at) {
    boolean afterType = TYPE.matcher(tokens.at(at - 1)).matches();
    if (tokens.at(at + 1).equals("*")) {
      return afterType;
    }
    return tokens.isIdentifier(at + 1)
        && !tokens.at(at + 1).matches("__(attribute|asm).*|asm")
        && !tokens.at(at - 1).matches("struct|union|enum")
        && (afterType
            || tokens.at(at - 1).equals("*")
            || TYPE.matcher(tokens.at(at + 1)).matches()
            || TYPE.matcher(tokens.at(at + 2)).matches()
            || (tokens.isIdentifier(at + 2) && !tokens.at(at + 1).matches("const|volatile")));
  }

  /** Whether only compilers for 8-bit and 16-bit processors have a keyword. */
  static boolean impliesShortInt(String keyword) {
    return TYPES_OF_8051.containsKey(keyword)
        || keyword.matches("(__)?[xipb]data|__(data(16|20)|(tiny|far|huge)?flash|saddr|ext_io)");
  }
}
