package org.farkas.upgrade.c;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.app.committed.Ownership;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.committed.Signature;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.app.committed.SuiteRecord.Section;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.delivery.InputsFile;
import org.farkas.app.delivery.ModuleState;
import org.farkas.app.project.store.CommittedModule;
import org.farkas.app.project.store.ModuleHeader;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.project.store.StoredEntries;
import org.farkas.base.json.RecordJson;
import org.farkas.certificate.json.ProofHintJson;
import org.farkas.job.output.EditableFiles;
import org.farkas.job.output.ResultFolders;
import org.farkas.report.ModuleReport;
import org.farkas.report.Outline;
import org.farkas.upgrade.OldFolder;
import org.farkas.upgrade.Step;
import org.jspecify.annotations.NullMarked;

/**
 * Writes the records for the modules of releases 4939df9d and c591462f, which kept all in their
 * results. A record gets the build, the names and stamps of the tests, and the proofs. The next
 * {@code generate} adds the inputs of the tests, because it must compile the source for that.
 */
@NullMarked
final class ModulesWithoutRecords implements Step {
  @Override
  public boolean isNeeded(Path out) {
    return !modules(out).isEmpty();
  }

  @Override
  public void convert(OldFolder folder) {
    for (Path module : modules(folder.out())) {
      String name = String.valueOf(module.getFileName());
      ModuleState.read(module)
          .map(state -> header(folder.out(), module, state))
          .map(header -> record(folder.out(), module, header))
          .ifPresent(
              it -> folder.store(folder.out().resolve(RecordFile.path(name)), RecordFile.text(it)));
    }
  }

  /** In a folder with stored options, results without a suite are a cache from another branch. */
  private static List<Path> modules(Path out) {
    boolean isCommitted = new CommittedFolder(out).exists();
    Path tests = out.resolve(ProjectLayout.TESTS);
    return ResultFolders.in(out.resolve(ProjectLayout.MODULES)).stream()
        .filter(it -> !Files.exists(out.resolve(RecordFile.path(String.valueOf(it.getFileName())))))
        .filter(
            module ->
                ModuleState.read(module).stream()
                    .flatMap(state -> state.build().stream())
                    .anyMatch(
                        build ->
                            !isCommitted
                                || build.ownFiles(tests).stream()
                                    .anyMatch(it -> Files.isRegularFile(tests.resolve(it)))))
        .filter(module -> !(isCommitted && hasRecordUnderOtherName(out, module)))
        .toList();
  }

  private static boolean hasRecordUnderOtherName(Path out, Path module) {
    String file = ModuleState.read(module).map(it -> it.report().file()).orElse("");
    return CommittedModule.in(out).stream().anyMatch(it -> it.header().file().equals(file));
  }

  private static ModuleHeader header(Path out, Path module, ModuleState state) {
    return new ModuleHeader(
        out.relativize(module)
            .resolve(RecordJson.tree(module.resolve(Outline.FILE_NAME)).path("root").asText())
            .normalize()
            .toString(),
        state.report().file(),
        state.report().functions().stream()
            .map(ModuleReport.FunctionEntry::file)
            .distinct()
            .toList(),
        state.build(),
        StoredEntries.suites(module)
            .findFirst()
            .map(
                it ->
                    ModuleHeader.program(
                        it.flags(),
                        it.settings().getOrDefault(InputsFile.OTHERS, "").lines().toList()))
            .orElse(""),
        /* allCalls= */ false,
        RecordJson.tree(module.resolve("stubbed.json"))
            .path("functions")
            .valueStream()
            .map(JsonNode::asText)
            .toList());
  }

  /** An edited suite gets no stamps, because only printing it again shows what was edited. */
  private static SuiteRecord record(Path out, Path module, ModuleHeader header) {
    CommittedModule suite = CommittedModule.of(out, "", SuiteRecord.empty(), header);
    SuiteText text = suite.text();
    EditableFiles manifest = new EditableFiles(out, false);
    boolean edited =
        suite.files().keySet().stream()
            .anyMatch(it -> manifest.isEdited(ProjectLayout.TESTS + "/" + it));
    List<Section> sections =
        ResultFolders.in(module).stream().map(ModulesWithoutRecords::section).toList();
    for (String test : text.tests()) {
      SuiteRecord.Entry entry =
          new SuiteRecord.Entry(
              test, "", edited ? "" : text.stampOf(test), JsonNodeFactory.instance.nullNode());
      sections.stream()
          .filter(it -> test.startsWith("test_" + it.function().name() + "_"))
          .max(Comparator.comparingInt(it -> it.function().name().length()))
          .ifPresent(it -> it.entries().add(entry));
    }
    return new SuiteRecord(
        header.json(), List.of(), edited ? Set.of() : Ownership.NONE.generatedIn(text), sections);
  }

  private static Section section(Path folder) {
    String function = String.valueOf(folder.getFileName());
    Section section = Section.of(Signature.named(function));
    CachedProofs.in(folder, function)
        .forEach(it -> section.add(SuiteRecord.Fact.INFEASIBLE, ProofHintJson.write(it, function)));
    return section;
  }
}
