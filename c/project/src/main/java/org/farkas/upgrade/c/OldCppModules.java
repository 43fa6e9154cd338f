package org.farkas.upgrade.c;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.farkas.app.committed.Ownership;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.app.committed.SuiteRecord.Fact;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.delivery.CertificateFiles;
import org.farkas.app.delivery.InputsFile;
import org.farkas.app.project.kept.Draft;
import org.farkas.app.project.store.CommittedModule;
import org.farkas.app.project.store.FunctionState;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.JsonText;
import org.farkas.base.json.RecordJson;
import org.farkas.certificate.json.CertificateDigest;
import org.farkas.certificate.json.ProofHintJson;
import org.farkas.job.output.EditableFiles;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.ResultFolders;
import org.farkas.source.cpp.CppOptions;
import org.farkas.source.language.Language;
import org.farkas.upgrade.OldFolder;
import org.farkas.upgrade.Step;
import org.jspecify.annotations.NullMarked;

/**
 * Converts the C++ modules whose entries were planned by the rules of 4939df9d or c591462f. Their
 * inputs and certificates are about those entries, so today's Farkas cannot read them.
 *
 * <p>The tests stay in their suite, and count by their text. Each proof becomes a line of the
 * record, so that the next run proves it again. Until then its targets are open.
 *
 * <p>The entries of ba59f508 had longer sequences of calls, which no proof could pass. So their
 * certificates stay, and only their inputs are put aside.
 */
@NullMarked
final class OldCppModules implements Step {
  /** In the folder of a function, it keeps the files that can no longer be read. */
  private static final String EARLIER = "earlier";

  private static final String SETTINGS = "/settings";
  private static final String BASIS = "/basis/cpp";

  /** The first edition was not recorded. */
  private static final Set<String> OLD_EDITIONS = Set.of("", "2");

  private static final Set<String> WITH_SEQUENCES = Set.of("3");

  @Override
  public boolean isNeeded(Path out) {
    return !modules(out, OLD_EDITIONS).isEmpty() || !modules(out, WITH_SEQUENCES).isEmpty();
  }

  @Override
  public void convert(OldFolder folder) {
    List<CommittedModule> committed = CommittedModule.in(folder.out());
    for (Path module : modules(folder.out(), OLD_EDITIONS)) {
      committed.stream()
          .filter(it -> module.endsWith(it.name()))
          .forEach(it -> convertCommitted(folder, it, module));
      new WithdrawnProofs(folder).of(module);
      for (Path function : ResultFolders.in(module)) {
        for (Path certificate : certificates(function)) {
          keepCopy(folder, function, certificate);
          delete(folder, certificate);
        }
        putInputsAside(folder, function);
      }
    }
    for (Path module : modules(folder.out(), WITH_SEQUENCES)) {
      for (Path function : ResultFolders.in(module)) {
        certificates(function).forEach(it -> renumber(folder, it));
        putInputsAside(folder, function);
      }
    }
  }

  /** A certificate that was edited keeps its wrong digest, so that it is still refused. */
  private static void renumber(OldFolder folder, Path certificate) {
    if (RecordJson.tree(certificate) instanceof ObjectNode stored
        && isOf(stored, BASIS, WITH_SEQUENCES)) {
      stored.withObject(BASIS).put(CppOptions.FORMAT_SETTING, CppOptions.FORMAT);
      folder.store(
          certificate,
          CertificateDigest.intact(ProjectFiles.text(certificate, StandardCharsets.UTF_8))
              ? CertificateDigest.sealed(text(stored.without("digest")))
              : text(stored));
    }
  }

  private static String text(JsonNode stored) {
    return JsonText.of(json -> RecordJson.write(json, stored));
  }

  private static List<Path> modules(Path out, Set<String> editions) {
    return ResultFolders.in(out.resolve(ResultFolders.MODULES)).stream()
        .filter(module -> ResultFolders.in(module).stream().anyMatch(it -> isOf(it, editions)))
        .toList();
  }

  private static boolean isOf(Path function, Set<String> editions) {
    return isOf(RecordJson.tree(function.resolve(InputsFile.PATH)), SETTINGS, editions)
        || certificates(function).stream()
            .anyMatch(it -> isOf(RecordJson.tree(it), BASIS, editions));
  }

  private static boolean isOf(JsonNode stored, String settings, Set<String> editions) {
    return stored.has("file")
        && Language.of(Path.of(stored.path("file").asText())) == Language.CPP
        && editions.contains(stored.at(settings).path(CppOptions.FORMAT_SETTING).asText());
  }

  private static List<Path> certificates(Path function) {
    return ProjectFiles.entries(function.resolve(CertificateFiles.FOLDER)).stream()
        .filter(it -> it.toString().endsWith(".json"))
        .toList();
  }

  /** A record that has scenarios or proofs is newer than the results, and knows better. */
  private static void convertCommitted(OldFolder folder, CommittedModule committed, Path module) {
    SuiteRecord record = committed.record();
    if (record.tests().allMatch(it -> it.scenario().isNull())) {
      EditionHeaders.keepStubsOfValueClasses(record.header());
      SuiteText suite = convertSuite(folder, committed);
      if (!record.support().isEmpty()) {
        record = record.restamped(suite, Ownership.of(committed.text(), record));
      }
    }
    for (SuiteRecord.Section section : record.sections()) {
      String function = section.function().name();
      if (section.all(Fact.INFEASIBLE).isEmpty()) {
        CachedProofs.in(module.resolve(function), function)
            .forEach(it -> section.add(Fact.INFEASIBLE, ProofHintJson.write(it, function)));
      }
    }
    folder.store(folder.out().resolve(RecordFile.path(committed.name())), RecordFile.text(record));
  }

  private static SuiteText convertSuite(OldFolder folder, CommittedModule committed) {
    EditableFiles files = new EditableFiles(folder.out(), false);
    Map<String, String> texts = committed.text().texts();
    texts.replaceAll((_, text) -> OldCppSuite.converted(text));
    texts.forEach(
        (name, text) -> {
          String old = committed.files().getOrDefault(name, "");
          String now = old.contains("\r\n") ? text.replace("\n", "\r\n") : text;
          if (!text.equals(old.replace("\r\n", "\n"))) {
            OutputFile file = Draft.file(name, now);
            files.claim(List.of(file.path()));
            if (files.isEdited(file.path())) {
              folder.files().store(file); // the manifest must go on showing the edit
            } else {
              files.replace(file);
            }
          }
        });
    return new SuiteText(texts);
  }

  /** The file of the inputs stays without tests, because it says how the function was built. */
  private static void putInputsAside(OldFolder folder, Path function) {
    delete(folder, function.resolve(FunctionState.FILE_NAME));
    Path file = function.resolve(InputsFile.PATH);
    if (RecordJson.tree(file) instanceof ObjectNode inputs
        && (isOf(inputs, SETTINGS, OLD_EDITIONS) || isOf(inputs, SETTINGS, WITH_SEQUENCES))) {
      keepCopy(folder, function, file);
      List.of("tests", "layouts", "types").forEach(inputs::putArray);
      inputs
          .withObjectProperty("settings")
          .put(CppOptions.FORMAT_SETTING, CppOptions.FORMAT)
          .put(InputsFile.UNCLEAN, "");
      folder.store(file, text(inputs));
    }
  }

  private static void keepCopy(OldFolder folder, Path function, Path file) {
    folder.store(
        function.resolve(EARLIER).resolve(String.valueOf(file.getFileName())),
        ProjectFiles.text(file, StandardCharsets.UTF_8));
  }

  private static void delete(OldFolder folder, Path file) {
    if (Files.exists(file)) {
      folder.files().delete(folder.out().relativize(file).toString());
    }
  }
}
