package org.farkas.app.project.store;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.Ownership;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.delivery.ModuleState;
import org.farkas.app.run.ExtraSuite;
import org.farkas.base.ProjectFiles;
import org.farkas.job.output.EditableFiles;
import org.farkas.job.project.ProjectOptions;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.ModuleReport;
import org.jspecify.annotations.NullMarked;

/**
 * The committed files of a C or C++ module.
 *
 * @param name of the module when they were written
 * @param files those of its suite that exist, by name, with one byte in each char
 */
@NullMarked
public record CommittedModule(
    String name, SuiteRecord record, ModuleHeader header, Map<String, String> files) {
  /** All modules of an output folder. */
  public static List<CommittedModule> in(Path out) {
    List<CommittedModule> all = new ArrayList<>();
    RecordFile.in(out)
        .forEach(
            (name, record) -> {
              if (record.header().has("build")) {
                ModuleHeader header =
                    ModuleHeader.of(record)
                        .orElseThrow(
                            () -> RecordFile.damaged(out.resolve(RecordFile.path(name)) + ":1"));
                all.add(of(out, name, record, header));
              }
            });
    return all;
  }

  /** The module of a record, with the files that its header names. */
  public static CommittedModule of(Path out, String name, SuiteRecord record, ModuleHeader header) {
    return new CommittedModule(name, record, header, read(out, header));
  }

  private static Map<String, String> read(Path out, ModuleHeader header) {
    Path tests = out.resolve(ProjectLayout.TESTS);
    return header.suiteFiles(tests).stream()
        .distinct()
        .filter(it -> Files.isRegularFile(tests.resolve(it)))
        .collect(
            Collectors.toMap(
                it -> it, it -> ProjectFiles.text(tests.resolve(it), StandardCharsets.ISO_8859_1)));
  }

  public SuiteText text() {
    Map<String, String> plain = new HashMap<>(files);
    plain.replaceAll((_, text) -> text.replace("\r\n", "\n"));
    return new SuiteText(plain);
  }

  /** Whether only the cached results can have the inputs of some of its tests. */
  public boolean lacksInputs() {
    return record.tests().anyMatch(it -> it.scenario().isNull());
  }

  public Optional<SuiteBuild> build() {
    return header.build().stream().filter(it -> !it.parts().isEmpty()).findFirst();
  }

  /** The further test programs of its file. */
  public List<ExtraSuite> extras(ProjectLayout layout) {
    return ExtraSuite.of(layout.resolve(""), layout.resolve(header.root()).resolve(header.file()));
  }

  /** Its paths in the output folder, without those of its extra suites. */
  public List<String> paths() {
    return Stream.concat(
            Stream.concat(
                    header.build().stream()
                        .flatMap(it -> it.ownParts().stream())
                        .map(SuiteBuild.Part::source),
                    files.keySet().stream())
                .distinct()
                .map(it -> ProjectLayout.TESTS + "/" + it),
            Stream.of(RecordFile.path(name)))
        .toList();
  }

  /** The tests that stand in the way of deleting the module. Those that are accepted get a note. */
  public List<ModuleReport.Change> objections(
      String reason, ProjectLayout layout, ProjectOptions options, Consumer<String> notes) {
    List<ModuleReport.Change> all = new ArrayList<>(record.dropped(reason));
    List<String> edited = new ArrayList<>(Ownership.of(text(), record).tests());
    for (ExtraSuite each : extras(layout)) {
      SuiteText suite = each.text();
      suite
          .tests()
          .forEach(
              it -> all.add(ModuleReport.Change.dropped(each.header().function(), it, reason)));
      edited.addAll(Ownership.of(suite, each.record()).tests());
    }
    List<ModuleReport.Change> left = new ArrayList<>(all);
    left.removeIf(options.policy()::accepts);
    if (left.isEmpty() && !options.force()) {
      edited.forEach(
          it -> left.add(ModuleReport.Change.dropped(header.file(), it, reason).ofEditedTest()));
    }
    if (left.isEmpty()) {
      ModuleReport.Change.accepted(header.file(), all).forEach(notes);
    }
    return left;
  }

  /** Deletes its suites, its record and its cached results. */
  public void delete(ProjectLayout layout, EditableFiles written) {
    ModuleState.read(layout.resolve(ProjectLayout.module(name)))
        .ifPresent(it -> it.outputs().forEach(written::delete));
    for (ExtraSuite each : extras(layout)) {
      written.claim(each.paths());
      layout.out().deleteFolder(each.path(""));
    }
    written.claim(paths());
    paths().forEach(written::discard);
    layout.out().deleteFolder(ProjectLayout.module(name));
  }
}
