package org.farkas.exec.stubs;

import static org.farkas.source.stubs.StubSummary.ABSENT;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.stubs.StubSummaries;
import org.farkas.source.stubs.StubSummary;
import org.farkas.source.stubs.StubSummary.Allocates;
import org.farkas.source.stubs.StubSummary.Fact;
import org.farkas.source.stubs.StubSummary.OnlyReads;
import org.farkas.source.stubs.StubSummary.WritesOutput;
import org.jspecify.annotations.NullMarked;

/**
 * Reads {@code alloc_size}, {@code malloc} and {@code access} from the text of declarations. Clang
 * ignores {@code access}, so its syntax tree does not have it. The machine takes {@code
 * returns_nonnull} and {@code noreturn} from the IR.
 */
@NullMarked
final class AttributeSummaries {
  private static final Pattern ATTRIBUTE =
      Pattern.compile(
          "[(,:]\\s*(?:__)?(?<kind>alloc_size|access|malloc)(?:__)?\\s*(?:\\((?<arguments>[\\w\\s,]*)\\)\\s*)?(?=[),\\]])");
  private static final Pattern CALLED = Pattern.compile("(\\w+)\\s*\\(");

  private AttributeSummaries() {}

  static StubSummaries of(SourceModel source, String text) {
    Map<String, List<Fact>> facts = new HashMap<>();
    Matcher attribute = ATTRIBUTE.matcher(text);
    while (attribute.find()) {
      List<String> arguments =
          List.of(
              Objects.requireNonNullElse(attribute.group("arguments"), "")
                  .strip()
                  .split("\\s*,\\s*", -1));
      String declaration = declarationAround(text, attribute.start());
      CALLED
          .matcher(declaration)
          .results()
          .flatMap(name -> source.function(name.group(1)).stream())
          .filter(function -> !function.fromSystemHeader() && declaration.contains("__attribute"))
          .findFirst()
          .ifPresent(
              function ->
                  add(
                      function,
                      attribute.group("kind"),
                      arguments,
                      facts.computeIfAbsent(function.name(), _ -> new ArrayList<>())));
    }
    Map<String, StubSummary> summaries = new HashMap<>();
    facts.forEach((name, all) -> summaries.put(name, new StubSummary(all)));
    return StubSummaries.of(summaries);
  }

  private static String declarationAround(String text, int at) {
    int start = at;
    while (start > 0 && ";{}".indexOf(text.charAt(start - 1)) < 0) {
      start--;
    }
    int end = at;
    while (end < text.length() && ";{}".indexOf(text.charAt(end)) < 0) {
      end++;
    }
    return text.substring(start, end);
  }

  private static void add(
      FunctionInfo function, String kind, List<String> arguments, List<Fact> facts) {
    List<Integer> numbers =
        arguments.stream()
            .filter(each -> each.matches("\\d{1,3}"))
            .map(each -> Integer.parseInt(each) - 1)
            .toList();
    // The attributes do not say whether a block is cleared or resized.
    Optional<Allocates> named = DeclarationSummaries.of(function).first(Allocates.class);
    List<CType> parameters = function.type().parameters();
    if (kind.equals("alloc_size") && !numbers.isEmpty()) {
      facts.addFirst(
          new Allocates(
              numbers.getLast(),
              numbers.size() > 1 ? numbers.getFirst() : ABSENT,
              named.map(Allocates::old).orElse(ABSENT),
              named.map(Allocates::zeroed).orElse(false)));
    } else if (kind.equals("access") && !numbers.isEmpty()) {
      boolean writes = arguments.getFirst().contains("write");
      facts.add(writes ? new WritesOutput(numbers.getFirst()) : new OnlyReads(numbers.getFirst()));
    } else if (kind.equals("malloc")
        && named.isEmpty()
        && parameters.size() == 1
        && function.type().result() instanceof CType.Pointer result
        && result.pointee() instanceof CType.Void) {
      facts.add(new Allocates(0, ABSENT, ABSENT, false));
    }
  }
}
