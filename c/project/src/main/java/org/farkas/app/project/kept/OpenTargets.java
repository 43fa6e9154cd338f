package org.farkas.app.project.kept;

import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.base.ContentHash;
import org.farkas.criteria.Target;
import org.jspecify.annotations.NullMarked;

/**
 * The open targets of a function in a few digits: a hash of the keys of all its targets, and then a
 * bit for each. This only saves searches; no verdict rests on it.
 */
@NullMarked
final class OpenTargets {
  private final ModuleCode code;
  private final Map<String, List<Target>> byFunction;

  OpenTargets(ModuleCode code) {
    this.code = code;
    this.byFunction =
        code.targets().targets().stream().collect(Collectors.groupingBy(Target::function));
  }

  List<Target> targetsOf(String function) {
    return byFunction.getOrDefault(function, List.of());
  }

  private String prefix(String function) {
    return new ContentHash()
            .add(targetsOf(function).stream().map(code::key).toList())
            .toString()
            .substring(0, 4)
        + " ";
  }

  /** Empty if the function has other targets than those that the section is about. */
  Optional<Set<Target>> of(SuiteRecord.Section section) {
    List<Target> targets = targetsOf(section.function().name());
    Set<Target> open = new HashSet<>();
    for (String text : section.all(SuiteRecord.Fact.OPEN)) {
      String prefix = prefix(section.function().name());
      if (!text.matches(prefix + "\\p{XDigit}+")) {
        return Optional.empty();
      }
      BigInteger bits = new BigInteger(text.substring(prefix.length()), 16);
      IntStream.range(0, targets.size())
          .filter(bits::testBit)
          .mapToObj(targets::get)
          .forEach(open::add);
    }
    return Optional.of(open);
  }

  /** Empty if no target is open. */
  Optional<String> text(String function, Predicate<Target> open) {
    List<Target> targets = targetsOf(function);
    BigInteger bits = BigInteger.ZERO;
    for (int i = 0; i < targets.size(); i++) {
      bits = open.test(targets.get(i)) ? bits.setBit(i) : bits;
    }
    return Optional.of(bits)
        .filter(it -> it.signum() > 0)
        .map(it -> prefix(function) + it.toString(16));
  }
}
