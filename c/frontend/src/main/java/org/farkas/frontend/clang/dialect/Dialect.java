package org.farkas.frontend.clang.dialect;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.farkas.frontend.clang.driver.CrossTarget;
import org.jspecify.annotations.NullMarked;

/**
 * What a program needs to compile on this machine, learnt from its text and from clang's errors. A
 * program for this machine that compiles is never changed.
 */
@NullMarked
public final class Dialect {
  private static final Pattern CMSIS_HEADER =
      Pattern.compile("cmsis_(gcc|clang|armclang)\\.h|core_cm(Instr|Func)\\.h");
  private static final Pattern UNDECLARED = Pattern.compile("undeclared function '(\\w+)'");
  private static final Pattern MISSING = Pattern.compile("'([^']+)' file not found");
  private static final Pattern FAILED_ASSERTION =
      Pattern.compile("static assertion failed|array with a negative size|array size is negative");
  private static final Pattern PACKED_IN_FRONT =
      Pattern.compile("__attribute__\\(\\(packed\\)\\)\\s*(struct|union)[\\s\\w]*\\{");

  /** A text without any of these needs no tokens. */
  private static final Pattern MAY_CHANGE =
      Pattern.compile(
          "(?i)asm|[\\w\\])}]\\s*@|_at_|interrupt|naked|target|using|reentrant|sfr|sbit|__no_init"
              + "|__packed|86|amd64|__sse|__mmx|linux|unix|glibc");

  private final Optional<CrossTarget> target;
  private final NavigableMap<String, String> macros = new TreeMap<>();
  private final Set<String> includes = new LinkedHashSet<>();
  private final Set<String> obstacles = new LinkedHashSet<>();
  private final PlacedUnions unions = new PlacedUnions();

  /** Whether the program has shown that it is not for this machine. */
  private boolean firmware;

  private boolean vendorKeywords;
  private boolean headers;
  private boolean alignsDoubles;

  public Dialect(Optional<CrossTarget> target) {
    this.target = target;
    this.headers = target.isPresent();
    if (target.filter(each -> each.family() == CrossTarget.Family.AVR).isPresent()) {
      includes.add(HostHeaders.AVR_REGISTERS);
    }
  }

  /** Whether {@link #rewritten} may change a file. */
  public boolean rewrites() {
    return target.isPresent() || firmware;
  }

  /**
   * Learns from one attempt to compile.
   *
   * @param preprocessed the user's text, as far as clang got
   * @param files the user's files in that text
   * @param errors clang's messages; empty if the file compiles
   */
  public void learn(String preprocessed, Set<Path> files, String errors) {

    if (files.stream().anyMatch(Dialect::isReplaced)
        || CMSIS_HEADER.matcher(errors).find()
        || UNDECLARED
            .matcher(errors)
            .results()
            .anyMatch(found -> HostHeaders.declaresIntrinsic(found.group(1)))) {
      includes.add(HostHeaders.INTRINSICS);
      firmware = true;
    }
    if (preprocessed.contains(TargetAssembly.PREFIX)) {
      includes.add(HostHeaders.ASSEMBLY);
    }
    headers |=
        !includes.isEmpty()
            || MISSING.matcher(errors).results().anyMatch(found -> HostHeaders.has(found.group(1)));
    alignsDoubles |=
        target.filter(each -> !each.wide()).isPresent() && FAILED_ASSERTION.matcher(errors).find();
    if (macros.containsKey("__packed") && PACKED_IN_FRONT.matcher(preprocessed).find()) {
      obstacles.add("a macro puts __packed before a structure, where it has no effect here");
    }
    TokenEdits tokens = new TokenEdits(preprocessed);
    renameAttributes(tokens);
    TargetValues.declaration(tokens).ifPresent(obstacles::add);
    TargetValues.overlap(tokens).ifPresent(obstacles::add);
    if (!errors.isEmpty()) {
      learnKeywords(tokens);
    }
  }

  /** Whether the header of intrinsics defines this one's include guard. */
  private static boolean isReplaced(Path file) {
    return CMSIS_HEADER.matcher(String.valueOf(file.getFileName())).matches();
  }

  /** A macro disarms an attribute whose name has no other use, so the file needs no copy. */
  private void renameAttributes(TokenEdits tokens) {
    List<Integer> places = VendorSyntax.attributes(tokens);
    for (String name : places.stream().map(tokens::at).distinct().toList()) {
      if (target.isPresent() || name.contains("interrupt")) {
        firmware = true;
        if (!name.equals("target")
            && IntStream.range(0, tokens.size())
                .allMatch(i -> !tokens.at(i).equals(name) || places.contains(i))) {
          macros.putIfAbsent(name, "=ignored_" + name);
        }
      }
    }
  }

  private void learnKeywords(TokenEdits tokens) {
    Map<String, String> keywords = VendorKeywords.in(tokens);
    keywords.forEach(macros::putIfAbsent);
    unions.learn(tokens);
    List<String> addresses = VendorSyntax.addresses(tokens);
    boolean numbered =
        IntStream.range(0, tokens.size())
            .anyMatch(i -> tokens.at(i).equals("interrupt") && tokens.isNumber(i + 1));
    vendorKeywords |=
        numbered
            || !keywords.isEmpty()
            || !addresses.isEmpty()
            || IntStream.range(0, tokens.size()).anyMatch(i -> tokens.at(i).equals("@"));
    firmware |= vendorKeywords;
    if (numbered || keywords.keySet().stream().anyMatch(VendorKeywords::impliesShortInt)) {
      obstacles.add("the file has keywords of a compiler with 16-bit int");
    }
    if (new HashSet<>(addresses).size() < addresses.size()) {
      obstacles.add("variables that share an address on the target do not overlap here");
    }
  }

  /** Whether the target has another C library than this machine. */
  public boolean hasOwnLibrary() {
    return target.filter(CrossTarget::hasOwnLibrary).isPresent();
  }

  /**
   * Learns which constants of the C library a program uses.
   *
   * @param texts the user's files as they were written, where macros still have their names
   * @param preprocessed the program with its system headers and all definitions
   */
  public void learnConstants(List<String> texts, String preprocessed) {
    LibraryConstants constants = new LibraryConstants(preprocessed);
    texts.forEach(text -> constants.obstacleIn(text).ifPresent(obstacles::add));
  }

  /** A user's file as this machine compiles it, with every line in its place. */
  public String rewritten(Path file, String text) {
    if (!rewrites() || isReplaced(file) || (unions.isEmpty() && !MAY_CHANGE.matcher(text).find())) {
      return text;
    }
    TokenEdits tokens = new TokenEdits(text);
    TargetAssembly.replace(tokens);
    target.ifPresent(each -> VendorSyntax.hideHost(tokens, each));
    if (firmware) {
      VendorSyntax.removeAttributes(tokens, macros.keySet());
    }
    if (vendorKeywords) {
      unions.replace(tokens);
      VendorSyntax.removePlacements(tokens, macros.keySet());
    }
    return tokens.edited();
  }

  /** The flags for the user's files, after the user's own. */
  public List<String> flags() {
    List<String> flags = new ArrayList<>();
    macros.forEach((name, definition) -> flags.add("-D" + name + definition));
    headerFolder().ifPresent(folder -> flags.add("-I" + folder));
    includes.forEach(header -> flags.addAll(List.of("-include", header)));
    return flags;
  }

  /** The target's alignment of 64-bit types, if a compile-time assertion needs it. */
  public List<String> layoutFlags() {
    return alignsDoubles ? List.of("-malign-double") : List.of();
  }

  /** The folder of the headers that stand in for the toolchain's, if the flags name it. */
  public Optional<Path> headerFolder() {
    return headers ? Optional.of(HostHeaders.folder()) : Optional.empty();
  }

  /** Why no proof about this machine's program holds for the target, if that is so. */
  public Optional<String> proofObstacle() {
    return target.flatMap(CrossTarget::proofObstacle).or(() -> obstacles.stream().findFirst());
  }
}
