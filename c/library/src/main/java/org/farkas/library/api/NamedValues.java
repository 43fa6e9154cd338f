package org.farkas.library.api;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.frontend.clang.HeaderDeclarations;
import org.farkas.library.api.ApiParameter.Domain;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the constants that a number may have, from its type, the project's examples, and its name.
 */
@NullMarked
record NamedValues(HeaderDeclarations headers, UsageExamples examples) {
  private static final Pattern OF_FLAGS = Pattern.compile("(?i).*?(flag|opt)(s|ions)");
  private static final int MAX_CHOICES = 64;
  private static final int LEAST_BITS = 3;

  /** The places are those of {@link UsageExamples#valuesOf}. */
  ApiParameter of(ApiParameter number, List<String> places) {
    List<String> used =
        places.stream().flatMap(it -> examples.valuesOf(it).stream()).distinct().toList();
    boolean combines =
        used.stream().anyMatch(it -> it.contains("|")) || OF_FLAGS.matcher(number.name()).matches();
    if (number.pointee() instanceof CType.Enumeration type && !type.constants().isEmpty()) {
      return number.choosing(
          combines || areBits(type.constants()) ? Domain.FLAGS : Domain.CLOSED, type.constants());
    } else if (number.pointee().isBool()
        || number
            .integer()
            .filter(it -> it.spelling().matches("(?i).*bool(ean|_t)?"))
            .isPresent()) {
      return number.choosing(Domain.CLOSED, constants(Stream.of("0", "1")));
    }
    Set<String> prefixes =
        used.stream()
            .flatMap(it -> Stream.of(it.split(" \\| ", -1)))
            .filter(headers.constants()::containsKey)
            .map(NamedValues::prefix)
            .collect(Collectors.toSet());
    Matcher name = OF_FLAGS.matcher(number.name());
    List<CType.EnumConstant> family =
        constants(
            headers.constants().keySet().stream()
                .filter(
                    it ->
                        prefixes.isEmpty()
                            ? name.matches()
                                && it.contains("_" + name.group(1).toUpperCase(Locale.ROOT))
                            : prefixes.stream().anyMatch(it::startsWith)));
    return combines && family.stream().filter(it -> it.value() > 0).count() > 1
        ? number.choosing(Domain.FLAGS, family.stream().filter(it -> it.value() >= 0).toList())
        : number.choosing(Domain.OPEN, constants(used.stream()));
  }

  /** Whether constants are single bits, unlike those of a plain count, which has a 3 before a 4. */
  private static boolean areBits(List<CType.EnumConstant> constants) {
    long bits = constants.stream().filter(it -> Long.bitCount(it.value()) == 1).count();
    return bits >= LEAST_BITS
        && 2 * bits > constants.size()
        && constants.stream().noneMatch(it -> it.value() == 3);
  }

  /** Its first two words. */
  private static String prefix(String name) {
    return name.replaceFirst("^([^_]+_[^_]+_).*", "$1");
  }

  private List<CType.EnumConstant> constants(Stream<String> texts) {
    return texts
        .limit(MAX_CHOICES)
        .map(
            it ->
                new CType.EnumConstant(
                    it, LibraryApi.valueOf(it, name -> headers.constants().getOrDefault(name, 0L))))
        .toList();
  }

  /** The negative constants, which results and failing callbacks may have. Only errors name -1. */
  List<CType.EnumConstant> errors() {
    return constants(
        headers.constants().entrySet().stream()
            .filter(
                it ->
                    it.getValue() < -1
                        || (it.getValue() == -1 && it.getKey().matches(".*(ERR|FAIL).*")))
            .map(Map.Entry::getKey));
  }
}
