package org.farkas.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.FunctionSections;
import org.farkas.app.GenerateOptions;
import org.farkas.app.committed.RunRecord;
import org.farkas.app.config.ConfigurationFile;
import org.farkas.app.config.RunConfiguration;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Criterion;
import org.farkas.job.Version;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.job.options.Samples;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.farkas.job.options.Values;
import org.jspecify.annotations.NullMarked;

/**
 * The layers of options of one C file.
 *
 * @param given the command line
 * @param ofFile the top level of {@code farkas.yaml} with the section of the file
 * @param ofFunctions the sections of its functions
 * @param places where those begin
 */
@NullMarked
record FileSettings(
    Settings given,
    Settings ofFile,
    Map<String, Settings> ofFunctions,
    Map<String, SourceSpan> places) {
  static FileSettings of(RunConfiguration configuration, Path source) {
    if (configuration.file().isEmpty()) {
      return new FileSettings(
          configuration.given(), Settings.NONE, configuration.stored(), Map.of());
    }
    ConfigurationFile file = configuration.file().get();
    Map<String, Settings> functions = new LinkedHashMap<>(file.functions(source));
    Map<String, SourceSpan> places = new HashMap<>();
    functions.keySet().forEach(name -> places.put(name, file.placeOf(source, name)));
    configuration
        .stored()
        .forEach((name, own) -> functions.merge(name, own, FileSettings::layered));
    return new FileSettings(
        configuration.given(),
        layered(configuration.top(), file.settings(source)),
        functions,
        places);
  }

  private static Settings layered(Settings lower, Settings upper) {
    return lower.overriddenBy(upper, ShapeArguments::shortest);
  }

  /**
   * The same for a run of some functions. They share a suite and its criterion, so the file gets
   * the criteria of all, and the other options of the suite if there is only one function.
   */
  FileSettings forSuiteOf(List<String> functions) {
    if (functions.size() == 1) {
      Settings own = ofFunctions.getOrDefault(functions.getFirst(), Settings.NONE);
      Settings ofSuite =
          own.filter(
              it -> it.option().equals(Options.POSTCONDITION) || !RunRecord.isOfFunction(it));
      // The other functions are not searched, and their search options may clash with these.
      Map<String, Settings> others = new LinkedHashMap<>(ofFunctions);
      others.replaceAll(
          (name, each) ->
              functions.contains(name)
                  ? each
                  : each.filter(it -> it.option().group() == Option.Group.INPUTS));
      return new FileSettings(given, layered(ofFile, ofSuite), others, places);
    }
    return withCriteriaOf(
        functions.stream().map(it -> ofFunctions.getOrDefault(it, Settings.NONE)).toList());
  }

  /** The same for {@code --all}, which also tests the functions without a section. */
  FileSettings forSuiteOfAll() {
    return withCriteriaOf(
        Stream.concat(Stream.of(Settings.NONE), ofFunctions.values().stream()).toList());
  }

  private FileSettings withCriteriaOf(List<Settings> sections) {
    if (sections.stream().noneMatch(it -> it.has(Options.CRITERION))) {
      return this;
    }
    String all =
        sections.stream()
            .flatMap(
                it ->
                    Stream.of(
                        layered(ofFile, it).find(Options.CRITERION).orElse("mcdc").split(",", -1)))
            .distinct()
            .collect(Collectors.joining(","));
    Settings shared = new Settings(List.of(new Setting(Options.CRITERION, all)));
    return new FileSettings(given, layered(ofFile, shared), ofFunctions, places);
  }

  /** For functions without a section. */
  Settings general() {
    return layered(ofFile, given);
  }

  Map<String, Settings> byFunction() {
    Map<String, Settings> all = new LinkedHashMap<>();
    ofFunctions.forEach((name, own) -> all.put(name, layered(layered(ofFile, own), given)));
    return all;
  }

  /**
   * See {@code ModuleOptions.fixedBudgets}.
   *
   * @param filtered whether the user chooses the functions, so that each gets the default budget
   */
  Map<String, Boolean> fixedBudgets(boolean filtered) {
    boolean byDefault = filtered && !general().has(Options.TOTAL_BUDGET);
    Map<String, Boolean> fixed =
        new HashMap<>(Map.of("", byDefault || general().has(Options.BUDGET)));
    byFunction().forEach((name, each) -> fixed.put(name, byDefault || each.has(Options.BUDGET)));
    return fixed;
  }

  /** Adds the places of the entries that can only be checked against the source. */
  FunctionSections sections(Map<String, GenerateOptions> options) {
    List<FunctionSections.Claim> claims = new ArrayList<>(claims(ofFile, Optional.empty()));
    ofFunctions.forEach((name, own) -> claims.addAll(claims(own, Optional.of(name))));
    List<Setting> variadic = general().filter(Setting::isFromFile).of(Options.VARIADIC);
    return new FunctionSections(
        options, claims, places, variadic.stream().map(Setting::where).findFirst());
  }

  private List<FunctionSections.Claim> claims(Settings section, Optional<String> function) {
    return layered(section, given).entries().stream()
        .filter(each -> each.isFromFile() && ShapeArguments.OF_ONE_INPUT.contains(each.option()))
        .map(
            each ->
                new FunctionSections.Claim(
                    function, ShapeArguments.parse(new Settings(List.of(each))), each.where()))
        .toList();
  }

  /**
   * The texts of {@code ModuleOptions.settings}. Stored results are reused only while these stay
   * the same.
   */
  Map<String, List<String>> fingerprints(Criterion criterion) {
    List<String> general = new ArrayList<>(List.of(Version.text(), criterion.name()));
    for (Option<?> option : Options.declared()) {
      if (option.changesResults() && given.has(option)) {
        general.add(givenText(option));
      }
    }
    texts(ofFile).forEach(general::add);
    Map<String, List<String>> all = new HashMap<>(Map.of("", general.stream().sorted().toList()));
    ofFunctions.forEach(
        (name, own) ->
            all.put(name, Stream.concat(general.stream(), texts(own)).sorted().toList()));
    return all;
  }

  private String givenText(Option<?> option) {
    return option.flag() + "=" + given.of(option).stream().map(FileSettings::value).toList();
  }

  private static Stream<String> texts(Settings section) {
    return section.entries().stream()
        .filter(each -> each.option().changesResults())
        .filter(each -> each.option().isAllowedAt(Option.Level.FILE))
        .map(FileSettings::text);
  }

  /** Samples count by their contents. A folder that another layer overrides may be missing. */
  private static String value(Setting setting) {
    boolean samples =
        setting.option().equals(Options.SAMPLES)
            && !setting.text().isEmpty()
            && Files.exists(Values.path(setting.text()));
    return samples ? Samples.in(Values.path(setting.text())).hash() : setting.text();
  }

  /** The folders of linked files are left out: their contents are part of a fingerprint anyway. */
  private static String text(Setting setting) {
    Option<?> option = setting.option();
    if (option.equals(Options.WITH)) {
      return option.flag() + "=" + Path.of(setting.text()).getFileName();
    }
    return option.flag() + "=" + value(setting);
  }
}
