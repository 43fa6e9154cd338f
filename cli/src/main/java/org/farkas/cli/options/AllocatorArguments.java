package org.farkas.cli.options;

import static org.farkas.source.stubs.StubSummary.ABSENT;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.job.options.Options;
import org.farkas.job.options.Settings;
import org.farkas.job.options.Values;
import org.farkas.source.stubs.StubSummaries;
import org.farkas.source.stubs.StubSummary;
import org.farkas.source.stubs.StubSummary.Allocates;
import org.farkas.source.stubs.StubSummary.Fact;
import org.farkas.source.stubs.StubSummary.Releases;
import org.jspecify.annotations.NullMarked;

/** Reads {@code --allocators}, such as {@code arena_alloc(_, size)}. */
@NullMarked
public final class AllocatorArguments {
  private static final Pattern ENTRY =
      Pattern.compile("\\s*([A-Za-z_$][\\w$]*)\\s*(?:\\(([^()]*)\\))?\\s*(zeroed)?\\s*");

  /** A comma outside parentheses. */
  private static final Pattern SEPARATOR = Pattern.compile(",(?![^()]*\\))");

  private static final List<String> ROLES = List.of("size", "count", "old", "free");
  private static final int MAX_PARAMETERS = 8;
  private static final String ADVICE =
      "write a name, or a name with the role of each parameter: pool_get, arena_alloc(_, size),"
          + " xcalloc(count, size) zeroed, grow(old, size), pool_put(free)";

  private AllocatorArguments() {}

  public static StubSummaries of(Settings settings) {
    Map<String, StubSummary> all = new HashMap<>();
    List<String> given = settings.all(Options.ALLOCATORS);
    if (given.isEmpty()) {
      return StubSummaries.NONE;
    }
    // A YAML list in brackets is split at the commas between parameters too.
    for (String text : SEPARATOR.split(String.join(",", given), -1)) {
      Matcher entry = ENTRY.matcher(text);
      if (!entry.matches()) {
        throw bad(text, "is neither a name nor a name with parameters");
      }
      boolean zeroed = entry.group(3) != null;
      all.put(
          entry.group(1),
          entry.group(2) == null ? byType(zeroed) : byRoles(text, entry.group(2), zeroed));
    }
    return StubSummaries.of(all);
  }

  /** The first fact that fits a stub's type counts, so its first integer parameter is the size. */
  private static StubSummary byType(boolean zeroed) {
    return new StubSummary(
        IntStream.range(0, MAX_PARAMETERS)
            .<Fact>mapToObj(size -> new Allocates(size, ABSENT, ABSENT, zeroed))
            .toList());
  }

  private static StubSummary byRoles(String text, String parameters, boolean zeroed) {
    List<String> roles = Stream.of(parameters.split(",", -1)).map(String::strip).toList();
    for (String role : roles) {
      if (!role.equals("_") && !ROLES.contains(role)) {
        throw bad(
            text,
            "has the parameter '%s', which is not size, count, old, free or _".formatted(role));
      }
      if (!role.equals("_") && Collections.frequency(roles, role) > 1) {
        throw bad(text, "has '%s' twice".formatted(role));
      }
    }
    if (roles.contains("free")) {
      if (zeroed || roles.stream().filter(ROLES::contains).count() > 1) {
        throw bad(text, "cannot both free and allocate");
      }
      return StubSummary.of(new Releases(roles.indexOf("free")));
    }
    if (!roles.contains("size")) {
      throw bad(text, "needs a parameter 'size' or 'free'");
    }
    return StubSummary.of(
        new Allocates(roles.indexOf("size"), index(roles, "count"), index(roles, "old"), zeroed));
  }

  private static int index(List<String> roles, String role) {
    return roles.contains(role) ? roles.indexOf(role) : ABSENT;
  }

  private static DiagnosticException bad(String text, String problem) {
    return Values.bad("--allocators: '%s' %s".formatted(text.strip(), problem), ADVICE);
  }
}
