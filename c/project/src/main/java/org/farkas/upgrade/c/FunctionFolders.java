package org.farkas.upgrade.c;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.app.committed.LastRun;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.committed.RunRecord;
import org.farkas.app.committed.Signature;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.app.delivery.InputsFile;
import org.farkas.app.project.sources.ProjectSources;
import org.farkas.app.project.store.CommittedModule;
import org.farkas.app.project.store.ModuleHeader;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.certificate.Certificate;
import org.farkas.certificate.ProofHint;
import org.farkas.certificate.json.ProofHintJson;
import org.farkas.job.output.ResultFolders;
import org.farkas.report.json.ProjectJson;
import org.farkas.source.cpp.CppOptions;
import org.farkas.source.language.Language;
import org.farkas.upgrade.OldFolder;
import org.farkas.upgrade.Step;
import org.jspecify.annotations.NullMarked;

/**
 * Converts the folders of single functions into the layout of a project. Each old suite stays a
 * program of its own, because its stubs, framework and flags were chosen for it alone. The results
 * are deleted, and the next run makes them again, as in a fresh clone.
 */
@NullMarked
final class FunctionFolders implements Step {
  private static final List<String> OF_PATHS = List.of("paths.jsonl", "paths-resume.json");

  @Override
  public boolean isNeeded(Path out) {
    return ResultFolders.in(out).stream().anyMatch(FunctionFolder::isAt);
  }

  @Override
  public boolean convertsAsSubfolder(Path folder) {
    return FunctionFolder.isAt(folder);
  }

  @Override
  public void requireConvertible(Path out) {
    var _ = read(out);
  }

  private static List<FunctionFolder> read(Path out) {
    return ResultFolders.in(out).stream()
        .filter(FunctionFolder::isAt)
        .map(FunctionFolder::read)
        .toList();
  }

  @Override
  public void convert(OldFolder folder) {
    Path out = ProjectFiles.real(folder.out());
    List<FunctionFolder> all = read(folder.out());
    Map<Path, List<FunctionFolder>> bySource =
        all.stream()
            .collect(
                Collectors.groupingBy(FunctionFolder::source, TreeMap::new, Collectors.toList()));
    Map<Path, String> modules = new HashMap<>();
    RecordFile.sources(out).forEach((name, source) -> modules.put(source, name));
    Map<Path, List<FunctionFolder>> withoutModule = new TreeMap<>(bySource);
    withoutModule.keySet().removeAll(modules.keySet());
    Path root = root(all);
    new FunctionCommands(folder).store(withoutModule.values(), CommittedModule.in(out));
    withoutModule.forEach(
        (source, functions) -> {
          String name = freeName(root.relativize(source), bySource.keySet(), modules.values());
          modules.put(source, name);
          folder.store(
              folder.out().resolve(RecordFile.path(name)),
              RecordFile.text(record(out, root, functions)));
        });
    outdateResults(folder);
    all.forEach(it -> move(it, Objects.requireNonNull(modules.get(it.source())), root, folder));
    folder.announce(
        "the suites of single functions are now in %s; they run and count as before, and new tests go into the suite of their file"
            .formatted(folder.out().resolve(ProjectLayout.TESTS).resolve("kept_FUNCTION")));
  }

  /** The results of a project run in the same folder know nothing of the new suites. */
  private static void outdateResults(OldFolder folder) {
    if (Files.exists(folder.out().resolve(ProjectJson.FILE_NAME))
        && new CommittedFolder(folder.out()).exists()) {
      RunRecord given =
          LastRun.read(folder.out())
              .map(LastRun::given)
              .orElseGet(new CommittedFolder(folder.out())::command);
      folder.store(
          folder.out().resolve(LastRun.FILE_NAME),
          RecordJson.write(new LastRun("", given, List.of(), "", List.of())));
    }
  }

  /** The folder of the old commands, or else the nearest one that holds all sources. */
  private static Path root(List<FunctionFolder> all) {
    return Stream.concat(
            Stream.of(all.getFirst().workingFolder()).filter(it -> it.getNameCount() > 0),
            Stream.iterate(all.getFirst().source().getParent(), Objects::nonNull, Path::getParent))
        .filter(root -> all.stream().allMatch(it -> it.source().startsWith(root)))
        .findFirst()
        .orElseThrow();
  }

  private static String freeName(Path file, Set<Path> sources, Collection<String> taken) {
    String stem = ProjectSources.identifier(file.getFileName());
    boolean isShared =
        sources.stream()
                .filter(it -> ProjectSources.identifier(it.getFileName()).equals(stem))
                .count()
            > 1;
    String wanted = isShared || taken.contains(stem) ? ProjectSources.identifier(file) : stem;
    return Stream.iterate(1, number -> number + 1)
        .map(number -> number == 1 ? wanted : wanted + "_" + number)
        .filter(it -> !taken.contains(it))
        .findFirst()
        .orElseThrow();
  }

  /** The record of a module that has no suite of its own yet. */
  private static SuiteRecord record(Path out, Path root, List<FunctionFolder> functions) {
    ModuleHeader header =
        new ModuleHeader(
            out.relativize(root).toString(),
            root.relativize(functions.getFirst().source()).toString(),
            List.of(),
            List.of(),
            "",
            /* allCalls= */ false,
            List.of());
    return new SuiteRecord(
        header.json(),
        List.of(),
        Set.of(),
        functions.stream().map(FunctionFolders::proofs).toList());
  }

  private static SuiteRecord.Section proofs(FunctionFolder old) {
    SuiteRecord.Section section = SuiteRecord.Section.of(Signature.named(old.function()));
    JsonNode items = old.result().path("items");
    for (String text : old.certificates()) {
      try {
        Certificate certificate = CachedProofs.certificate(text);
        ProofHint hint =
            new ProofHint(
                certificate.function(), keys(items, certificate.id()), certificate.argument());
        section.add(SuiteRecord.Fact.INFEASIBLE, ProofHintJson.write(hint, old.function()));
      } catch (DiagnosticException e) {
        DebugLog.failure("a certificate of " + old.function() + " is proved again", e);
      }
    }
    return section;
  }

  /** The first release stored no keys. The prover of such a certificate searches again. */
  private static List<String> keys(JsonNode items, String certificate) {
    return items
        .valueStream()
        .filter(it -> it.path("certificate").asText().equals(certificate) && it.has("key"))
        .map(it -> it.path("function").asText() + it.path("key").asText().replaceFirst(".*:", ":"))
        .toList();
  }

  private static void move(FunctionFolder old, String module, Path root, OldFolder folder) {
    String results = ProjectLayout.function(module, old.function());
    new FunctionSuite(old).copyTo(folder);
    cacheInputs(old, folder.out().resolve(results), root, folder);
    try {
      for (String name : OF_PATHS) {
        if (Files.isRegularFile(old.path().resolve(name))) {
          Files.copy(
              old.path().resolve(name),
              folder.files().reserve(results + "/" + name),
              StandardCopyOption.REPLACE_EXISTING);
        }
      }
    } catch (IOException e) {
      throw folder.files().notWritable(e);
    }
    String name = String.valueOf(old.path().getFileName());
    List<String> own = old.ownFiles().stream().map(it -> name + "/" + it).toList();
    folder.files().claim(own);
    own.forEach(folder.files()::delete);
    // A function may have the name of a folder of the project, which must stay.
    Set<String> staying = new HashSet<>();
    ProjectFiles.entries(old.path()).stream()
        .map(it -> String.valueOf(it.getFileName()))
        .filter(it -> !it.matches("\\.farkas-.*|tests|certificates"))
        .forEach(staying::add);
    folder.files().retain(name, staying);
    if (staying.isEmpty()) {
      folder.files().deleteFolder(name);
    }
  }

  /** Searches start from these inputs, which also show the faults that no test holds. */
  private static void cacheInputs(FunctionFolder old, Path results, Path root, OldFolder folder) {
    if (Language.of(old.source()) == Language.CPP
        && !old.setting(CppOptions.FORMAT_SETTING).equals(CppOptions.FORMAT)) {
      return; // they select calls by the numbers of a planner that no longer exists
    }
    ObjectNode inputs = old.inputs().deepCopy();
    inputs.put("file", root.relativize(old.source()).toString());
    inputs.set("flags", RecordJson.node(old.flagsIn(root)));
    inputs
        .withObjectProperty("settings")
        .put(
            InputsFile.FOLDER,
            ProjectFiles.real(folder.out())
                .resolve(folder.out().relativize(results))
                .relativize(root)
                .toString())
        .put(
            InputsFile.OTHERS,
            old.others().stream()
                .map(it -> root.relativize(it).toString())
                .collect(Collectors.joining("\n")));
    if (!Files.exists(results.resolve(InputsFile.PATH))) {
      folder.store(results.resolve(InputsFile.PATH), inputs + "\n");
    }
  }
}
