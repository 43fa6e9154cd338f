package org.farkas.job.options;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.model.NamedAssumption;
import org.jspecify.annotations.NullMarked;

/**
 * The entries of {@code assume:}.
 *
 * @param reasons by assumption; {@code *} in a subject stands for any text
 */
@NullMarked
public record AcceptedAssumptions(Map<NamedAssumption, String> reasons) {
  public static final AcceptedAssumptions NONE = new AcceptedAssumptions(Map.of());

  private static final Pattern ENTRY = Pattern.compile("(.*?\\))\\s*(?:=(.*))?", Pattern.DOTALL);

  /** Reads the option; an entry that is malformed or has no reason is an error. */
  public static AcceptedAssumptions of(Settings settings) {
    Map<NamedAssumption, String> reasons = new LinkedHashMap<>();
    for (Setting setting : settings.of(Options.ASSUME)) {
      Matcher entry = ENTRY.matcher(setting.text());
      boolean matches = entry.matches();
      String key = matches ? entry.group(1) : setting.text().split("=", -1)[0];
      NamedAssumption assumption =
          NamedAssumption.ofKey(key).orElseThrow(() -> Values.at(setting.where(), unknown(key)));
      String reason = Objects.requireNonNullElse(entry.group(2), "").strip();
      if (reason.isEmpty()) {
        throw Values.at(
            setting.where(),
            Values.bad(
                "the assumption '%s' has no reason".formatted(key),
                "say why it holds: the reports show the reason beside each proof that needs it"));
      }
      reasons.put(assumption, reason.replaceAll("\\s+", " "));
    }
    return new AcceptedAssumptions(reasons);
  }

  private static DiagnosticException unknown(String key) {
    String names =
        Stream.of(NamedAssumption.Name.values())
            .map(NamedAssumption.Name::label)
            .collect(Collectors.joining(", "));
    return Values.bad(
        "there is no assumption '%s'".formatted(key),
        "write NAME(FUNCTION) or NAME(OBJECT); the names are " + names);
  }

  /** The user's reason for an assumption, if it is accepted. The last entry that matches wins. */
  public Optional<String> reason(NamedAssumption assumption) {
    return reasons.entrySet().stream()
        .filter(each -> each.getKey().name() == assumption.name())
        .filter(each -> matches(each.getKey().subject(), assumption.subject()))
        .map(Map.Entry::getValue)
        .reduce((_, last) -> last);
  }

  private static boolean matches(String pattern, String subject) {
    return subject.matches(
        Stream.of(pattern.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
  }
}
