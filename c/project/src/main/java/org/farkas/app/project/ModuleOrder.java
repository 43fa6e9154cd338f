package org.farkas.app.project;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.json.RecordJson;
import org.farkas.base.text.CLexer;
import org.farkas.frontend.scan.HeaderText;
import org.farkas.job.project.Project;
import org.farkas.job.project.ProjectOptions;
import org.jspecify.annotations.NullMarked;

/**
 * The order in which files are opened. A first run that may lack the time for all starts with those
 * that promise most. Later runs keep that order, because the first file that includes a header
 * tests its functions.
 */
@NullMarked
record ModuleOrder(List<String> files) {
  private static final String PATH = RecordFile.FOLDER + "/farkas-order.json";
  private static final Pattern TARGET =
      Pattern.compile("\\b(if|for|while|case|return)\\b|&&|\\|\\||\\?");

  /** Beyond this part of the processor time, files are at risk: estimates leave out headers. */
  private static final double SAFE_SHARE = 0.125;

  static Comparator<Project.Source> of(
      List<CModule> modules, ProjectLayout layout, ProjectOptions options) {
    Path file = layout.resolve(PATH);
    if (!Files.exists(file)
        && isShort(modules, options)
        && modules.stream().allMatch(CModule::mayWait)) {
      List<String> best =
          modules.stream()
              .map(it -> Map.entry(it.file(), -targetsPerMilli(it, layout)))
              .sorted(Map.Entry.comparingByValue())
              .map(Map.Entry::getKey)
              .toList();
      layout.store(PATH, RecordJson.write(new ModuleOrder(best)));
    }
    Map<String, Integer> places = new HashMap<>();
    RecordJson.read(file, ModuleOrder.class)
        .ifPresent(order -> order.files.forEach(it -> places.putIfAbsent(it, places.size())));
    return Comparator.comparingInt(it -> places.getOrDefault(it.file(), places.size()));
  }

  private static boolean isShort(List<CModule> modules, ProjectOptions options) {
    return modules.size() > 1
        && !options.deterministic()
        && options.cluster().isEmpty()
        && options.totalMillis().isPresent()
        && modules.stream().mapToDouble(CModule::compileMillis).sum()
            > SAFE_SHARE * options.cores() * (double) options.totalMillis().getAsLong();
  }

  private static double targetsPerMilli(CModule module, ProjectLayout layout) {
    String code = CLexer.masked(HeaderText.of(layout.root().resolve(module.file())).text());
    return module.targetsLeft().orElseGet(() -> (int) TARGET.matcher(code).results().count())
        / (double) Math.max(1, module.compileMillis());
  }
}
