package org.farkas.source.cpp;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.base.DiagnosticException;
import org.farkas.source.CppEntry;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * What decides the {@link CppEntry entries} of a C++ file, besides its text. Stored tests and
 * certificates record it, because their inputs are the parameters of those entries.
 *
 * @param privateAccess whether tests may set private members and call private methods
 * @param instantiate further instances of templates, such as {@code Ring<int, 4>}, or their aliases
 * @param included the files of the value classes that run for real
 */
@NullMarked
public record CppOptions(
    boolean privateAccess, List<String> instantiate, List<IncludedSource> included) {
  /** The setting that tells by which rules stored inputs select calls. */
  public static final String FORMAT_SETTING = "entryEdition";

  /** Raise it when the parameters of an entry get another meaning, and add an upgrade step. */
  public static final String FORMAT = "4";

  private static final String PRIVATE_ACCESS = "privateAccess";
  private static final String INSTANTIATE = "instantiate";
  private static final String INCLUDED = "included";

  /** These texts are compiled, also when they come from a certificate that someone else wrote. */
  private static final Pattern INSTANCE =
      Pattern.compile("[\\w:]{1,200}(<[\\w:<>,*&()\\[\\] +-]{0,800}>)?");

  public static final CppOptions DEFAULT = new CppOptions(false, List.of());

  public CppOptions {
    instantiate = List.copyOf(instantiate);
    included = List.copyOf(included);
    for (String each : instantiate) {
      if (!INSTANCE.matcher(each).matches()) {
        throw DiagnosticException.user(
            "bad-option",
            "--instantiate '%s' is not a template with arguments"
                .formatted(each.replaceAll("\\p{Cntrl}", " ")),
            "write it like 'Ring<int, 4>' or 'geo::clamp<float>'");
      }
    }
  }

  public CppOptions(boolean privateAccess, List<String> instantiate) {
    this(privateAccess, instantiate, List.of());
  }

  /** Reads the options of a file from what {@link #settings} has returned. */
  public static CppOptions stored(Path file, Map<String, String> settings) {
    if (!Language.of(file).has(Language.Trait.GENERATED_ENTRIES)) {
      return DEFAULT;
    }
    if (!FORMAT.equals(settings.get(FORMAT_SETTING))) {
      throw DiagnosticException.user(
          "result-too-new",
          "the results for %s were made by another version of Farkas".formatted(file),
          "use the Farkas that wrote them, or generate them again");
    }
    return new CppOptions(
        settings.containsKey(PRIVATE_ACCESS),
        settings.getOrDefault(INSTANTIATE, "").lines().toList(),
        settings.getOrDefault(INCLUDED, "").lines().map(IncludedSource::stored).toList());
  }

  public CppOptions including(List<IncludedSource> files) {
    return new CppOptions(privateAccess, instantiate, files);
  }

  /** What the stored results of a file record; nothing for C. */
  public SortedMap<String, String> settings(Path file) {
    SortedMap<String, String> settings = new TreeMap<>();
    if (!Language.of(file).has(Language.Trait.GENERATED_ENTRIES)) {
      return settings;
    }
    settings.put(FORMAT_SETTING, FORMAT);
    if (!included.isEmpty()) {
      settings.put(
          INCLUDED, included.stream().map(IncludedSource::line).collect(Collectors.joining("\n")));
    }
    if (privateAccess) {
      settings.put(PRIVATE_ACCESS, "true");
    }
    if (!instantiate.isEmpty()) {
      settings.put(INSTANTIATE, String.join("\n", instantiate));
    }
    return settings;
  }
}
