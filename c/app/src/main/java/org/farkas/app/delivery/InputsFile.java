package org.farkas.app.delivery;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.farkas.app.GenerateOptions;
import org.farkas.app.GeneratedFrom;
import org.farkas.app.StoredPaths;
import org.farkas.app.UnitEngine;
import org.farkas.app.search.ReadSearch;
import org.farkas.criteria.SuitePlan;
import org.farkas.job.output.OutputFile;
import org.farkas.replay.store.StoredResults;
import org.farkas.replay.store.StoredSuite;
import org.farkas.replay.store.StoredTest;
import org.farkas.replay.store.SuiteStore;
import org.farkas.search.Candidate;
import org.farkas.search.Finding;
import org.farkas.source.SourceModel;
import org.farkas.testcase.scenario.Scenario;

/** The suite as data, so that it runs again without any search. */
public final class InputsFile {
  public static final String NAME = "inputs.json";
  public static final String PATH = "tests/" + NAME;

  /** Settings beside the flags. */
  public static final String CRITERION = "criterion";

  public static final String SCOPE = "scope";
  public static final String WRAP = "wrap";
  public static final String FOLDER = "folder";

  /** The other files of the program, one a line. */
  public static final String OTHERS = "others";

  /** A hash of the texts of these and of the headers. */
  public static final String OTHERS_HASH = "othersHash";

  /** The types of what the function gets behind its parameters, parted by commas. */
  public static final String VARIADIC = "variadic";

  /** How many reads of volatile objects have values of their own in tests that say so. */
  public static final String VOLATILE_READS = "volatileReads";

  /** Names of the tests that are not clean, separated by spaces. */
  public static final String UNCLEAN = "unclean";

  private InputsFile() {}

  /** The file for a planned suite. */
  public static OutputFile of(UnitEngine.Delivery delivery, UnitEngine engine, StoredPaths paths) {
    GenerateOptions options = delivery.options();
    SourceModel source = engine.source();
    Map<Integer, Candidate> candidates = new HashMap<>();
    delivery.result().candidates().forEach(each -> candidates.put(each.number(), each));
    List<StoredTest> tests = new ArrayList<>();
    List<String> unclean = new ArrayList<>(delivery.plan().findings());
    for (SuitePlan.PlannedTest planned : delivery.plan().tests()) {
      Candidate candidate = candidates.get(planned.test());
      Optional<StoredResults> results =
          planned.clean()
              ? Optional.of(
                  StoredResults.of(
                      source, candidate.inputs(), candidate.run(), Masks.of(candidate.unknown())))
              : Optional.empty();
      tests.add(
          new StoredTest(
              planned.name(),
              candidate.inputs(),
              candidate.run().end(),
              results,
              Scenario.of(candidate.inputs(), source)));
      if (!planned.clean()) {
        unclean.add(planned.name());
      }
    }
    for (int i = 0; i < delivery.result().findings().size(); i++) {
      Finding finding = delivery.result().findings().get(i);
      String name = delivery.plan().findings().get(i);
      tests.add(
          new StoredTest(
              name,
              finding.inputs(),
              finding.run().end(),
              Optional.empty(),
              Scenario.of(finding.inputs(), source)));
    }
    SortedMap<String, String> settings = new TreeMap<>();
    settings.put(CRITERION, options.criterion().name());
    settings.put(SCOPE, options.scope().name().toLowerCase(Locale.ROOT));
    settings.put(WRAP, String.valueOf(options.source().wrap()));
    settings.put(OTHERS, String.join("\n", paths.otherNames()));
    settings.put(OTHERS_HASH, engine.othersHash());
    settings.put(FOLDER, paths.folder());
    List<String> variadic = options.source().entries().further().in(source).of(delivery.function());
    if (!variadic.isEmpty()) {
      settings.put(VARIADIC, String.join(",", variadic));
    }
    if (tests.stream().anyMatch(test -> ReadSearch.needsValues(test.inputs()))) {
      settings.put(VOLATILE_READS, String.valueOf(options.source().entries().volatileReads()));
    }
    settings.putAll(options.source().entries().cpp().settings(paths.file()));
    settings.put(UNCLEAN, String.join(" ", unclean));
    StoredSuite suite =
        new StoredSuite(
            delivery.function(), paths.file(), engine.sourceHash(), paths.flags(), settings, tests);
    return OutputFile.text(PATH, SuiteStore.text(suite), false);
  }

  /** Where the suite that a function's folder stores was generated. */
  public static GeneratedFrom origin(StoredSuite suite, Path folder) {
    return GeneratedFrom.of(suite.settings().getOrDefault(FOLDER, ""), folder);
  }
}
