package org.farkas.jvm.names;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.sequence.ArgumentPlace;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;

/** Replaces the strings of a test with ones that suit the names of their parameters. */
@NullMarked
public record SuitableStrings(ParameterNames parameters) {
  private static final int MAX_ATTEMPTS = 2;
  private static final Pattern REPETITION = Pattern.compile("(\\w)\\1{3,}");
  private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyz";
  private static final String DIGITS = "1234567890";
  private static final List<String> ANY =
      List.of("alpha", "beta", "gamma", "delta", "epsilon", "zeta", "eta", "theta");

  /** For the last words of a name, values separated by {@code |}. The first match counts. */
  private static final List<Map.Entry<String, String>> BY_NAME =
      List.of(
          Map.entry("e?mail( address)?|recipient|sender", "alice@example.com|bob@example.com"),
          Map.entry("url|uri|link|href|endpoint", "https://example.com/a|https://example.org/b"),
          Map.entry("host( name)?|hostname|domain|server", "example.com|example.org"),
          Map.entry("ip( address)?", "192.0.2.1|192.0.2.2"),
          Map.entry("file( name)?|filename", "report.txt|notes.txt"),
          Map.entry("path|dir|directory|folder", "docs/report.txt|docs/notes.txt"),
          Map.entry("(last|family) name|surname", "Smith|Jones"),
          Map.entry(
              "(first|given|user|full|display|nick) name|username|user|login|owner|author"
                  + "|customer|seller|buyer|person|employee|holder|player|member",
              "alice|bob|carol|dave"),
          Map.entry("password|passwd|secret|token", "secret-1|secret-2"),
          Map.entry("phone( number)?", "555-0100|555-0101"),
          Map.entry("street|address", "1 Main Street|2 High Street"),
          Map.entry("city|town", "Paris|Berlin"),
          Map.entry("country( code)?", "US|DE"),
          Map.entry("currency( code)?", "EUR|USD"),
          Map.entry("lang|language|locale", "en|de"),
          Map.entry("charset( name)?|encoding", "UTF-8|ISO-8859-1"),
          Map.entry("(time )?zone( id)?|timezone", "UTC|Europe/Paris"),
          Map.entry("(content|mime|media) type", "text/plain|text/html"),
          Map.entry("date|day", "2024-03-15|2024-04-20"),
          Map.entry("time", "12:30:45|08:15:00"),
          Map.entry("version", "1.2.3|2.0.1"),
          Map.entry("iban", "DE89370400440532013000|GB82WEST12345698765432"),
          Map.entry("uuid", "123e4567-e89b-12d3-a456-426614174000"),
          Map.entry("id|identifier|sku|code", "A-17|B-42|C-63"),
          Map.entry("number|num|digits|amount|price", "42|17|365"),
          Map.entry("sep|separator|delim|delimiter", ",|;"),
          Map.entry("prefix", "pre|sub"),
          Map.entry("suffix", "end|tail"),
          Map.entry("extension|ext", "txt|csv"),
          Map.entry("key|property|attribute|field", "color|size|weight"),
          Map.entry("value|val", "red|green|blue"),
          Map.entry(
              "message|msg|text|description|desc|comment|reason|body|content|line|title|subject",
              "Hello world|Good morning|See you"));

  /**
   * The test with as many suitable strings as possible, and with different ones for different
   * parameters. Strings that must be equal are replaced together.
   *
   * @param works whether a changed test still does its job; each accepted change is kept
   */
  public Sequence improve(Sequence test, Predicate<Sequence> works) {
    Sequence best = test;
    List<String> settled = new ArrayList<>();
    for (ArgumentPlace at : ArgumentPlace.ofLiterals(test)) {
      if (at.literal(best) instanceof String old) {
        best = replaced(best, at.step(), at.position(), settled.contains(old), works);
        settled.add((String) at.literal(best));
      }
    }
    return best;
  }

  /** With {@code repeated}, an earlier argument has the same string and keeps it. */
  private Sequence replaced(
      Sequence test, int index, int position, boolean repeated, Predicate<Sequence> works) {
    Step step = test.steps().get(index);
    Value old = step.arguments().get(position);
    List<String> suitable = forName(nameOf(test, step, position).orElse(""));
    String text = old instanceof Value.Literal(String value) ? value : "";
    if (!repeated && suitable.contains(text)) {
      return test;
    }
    Stream<Value> candidates =
        Stream.concat(
            unused(suitable.stream(), test).limit(MAX_ATTEMPTS), unused(sameLength(text), test));
    for (Value other : candidates.toList()) {
      Sequence changed =
          repeated ? test.with(index, step.with(position, other)) : test.replacing(old, other);
      if (works.test(changed)) {
        return changed;
      }
    }
    return test;
  }

  private static Stream<Value> unused(Stream<String> texts, Sequence test) {
    return texts.<Value>map(Value.Literal::new).filter(each -> !test.passes(each));
  }

  /** The elements of an array or a container are named after the parameter that takes it. */
  private Optional<String> nameOf(Sequence test, Step step, int position) {
    if (!step.operation().hasElements()) {
      return parameters.of(step, position);
    }
    if (step.operation().kind() == Messages.Kind.CONTAINER && step.elementWidth() == 2) {
      return Optional.of(position % 2 == 0 ? "key" : "value");
    }
    return parameters.ofResult(test, step).map(each -> each.replaceFirst("s$", ""));
  }

  /** Values for a parameter, the most suitable first. */
  public static List<String> forName(String parameter) {
    String words =
        parameter
            .replaceAll("([a-z])([A-Z])", "$1 $2")
            .replace('_', ' ')
            .toLowerCase(Locale.ROOT)
            .replaceFirst("( result| str| string|\\d+)$", "");
    return BY_NAME.stream()
        .filter(each -> words.matches("(.* )?(" + each.getKey() + ")"))
        .findFirst()
        .map(each -> List.of(each.getValue().split("\\|", -1)))
        .orElse(ANY);
  }

  /**
   * For code that depends on the length: another text, or this one without its repeated letters.
   * Short words and numbers are readable as they are.
   */
  private static Stream<String> sameLength(String text) {
    if (text.matches("[a-z]{0,3}|\\d{1,4}")) {
      return Stream.empty();
    }
    return Stream.concat(
        Stream.of(ALPHABET, DIGITS, ALPHABET.toUpperCase(Locale.ROOT))
            .map(each -> filler(each, text.length())),
        Stream.of(DIGITS, ALPHABET)
            .map(
                each ->
                    REPETITION
                        .matcher(text)
                        .replaceAll(run -> run.group(1) + filler(each, run.group().length() - 1))));
  }

  private static String filler(String letters, int length) {
    return letters.repeat(length / letters.length() + 1).substring(0, length);
  }
}
