package org.farkas.app.diff.c;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.ScratchFolder;
import org.farkas.app.certify.CertifyOptions;
import org.farkas.app.certify.CertifyResult;
import org.farkas.app.certify.CheckingSolver;
import org.farkas.base.Budget;
import org.farkas.base.Category;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.base.SourceSpan;
import org.farkas.frontend.clang.driver.HarmlessFlags;
import org.farkas.frontend.clang.lowering.Demangler;
import org.farkas.job.UserInterface;
import org.farkas.job.options.Values;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.proof.same.SameCheck;
import org.farkas.proof.same.Version;
import org.farkas.report.DiffReport.Place;
import org.farkas.report.json.DiffJson;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * {@code farkas certify} for the results of {@code farkas diff}: compiles both versions, and proves
 * each claim again.
 */
@NullMarked
public record SameCertifyJob(CertifyOptions options, UserInterface user, Budget whole) {
  /** Checks the results in a folder that has {@code diff.json}. */
  public CertifyResult run(Path folder) {
    List<CertifyResult.Item> items = new ArrayList<>();
    DiffJson.proved(folder.resolve(DiffJson.FILE_NAME))
        .forEach(
            (path, names) -> {
              String id = path.replaceAll(".*/|\\W.*", "");
              try (ScratchFolder scratch = ScratchFolder.create()) {
                SameCertificate certificate =
                    SameCertificate.read(folder.resolve(path))
                        .filter(
                            it ->
                                it.proofs().stream()
                                    .map(proof -> proof.function().name())
                                    .toList()
                                    .containsAll(names))
                        .orElseThrow(
                            () ->
                                Values.bad(
                                    "the certificate for %s is missing, damaged or edited"
                                        .formatted(String.join(", ", names)),
                                    ""));
                items.add(
                    new CertifyResult.Item(
                        "diff",
                        id,
                        check(
                            certificate,
                            id,
                            ProjectFiles.real(folder).resolve(certificate.root()).normalize(),
                            scratch.path())));
                user.note(
                    "a proof of the same behaviour assumes: "
                        + String.join("; ", certificate.assumptions()));
              } catch (DiagnosticException e) {
                if (e.diagnostic().category() != Category.USER) {
                  throw e;
                }
                items.add(
                    new CertifyResult.Item(
                        "diff", id, new CertifyResult.Refused(e.diagnostic().message())));
              }
            });
    return new CertifyResult(items, List.of());
  }

  private CertifyResult.Verdict check(
      SameCertificate certificate, String id, Path root, Path scratch) {
    OutputFolder mirror = new OutputFolder(scratch.resolve("old"), "", true);
    certificate
        .oldTexts()
        .forEach(
            (path, text) ->
                mirror.store(
                    new OutputFile(
                        root.resolve(path).normalize().toString().substring(1),
                        text.getBytes(StandardCharsets.ISO_8859_1),
                        false)));
    CheckingSolver solver = CheckingSolver.of(options.solver(), false, scratch, whole);
    SameCheck check =
        new SameCheck(
            compiled(certificate.before(), Path.of(mirror.path() + root.toString()), scratch),
            compiled(certificate.after(), root, scratch),
            () -> solver);
    List<CertifyResult.Claim> confirmed = new ArrayList<>();
    List<CertifyResult.Missing> missing = new ArrayList<>();
    List<String> scripts = new ArrayList<>();
    for (SameCertificate.Proof proof : certificate.proofs()) {
      Place place = proof.function();
      CertifyResult.Claim claim =
          new CertifyResult.Claim(
              place.name(),
              new SourceSpan(place.file(), place.line(), 0),
              place.name(),
              "behaves as before");
      List<SameCheck.Result> results =
          proof.claims().stream().map(it -> check.check(it, options.timeoutMillis())).toList();
      results.forEach(it -> scripts.addAll(it.scripts()));
      results.stream()
          .flatMap(it -> it.obstacle().stream())
          .findFirst()
          .or(
              () ->
                  Optional.of("not all its callers are proved the same")
                      .filter(_ -> !proof.shielded().stream().allMatch(check::isShielded)))
          .or(
              () ->
                  Optional.of("its proof is about another function")
                      .filter(_ -> !isAboutItsFunction(proof)))
          .ifPresentOrElse(
              why -> missing.add(new CertifyResult.Missing(claim, why)),
              () -> {
                confirmed.add(claim);
                proof.claims().forEach(check::accept);
              });
    }
    options
        .export()
        .ifPresent(
            it ->
                IntStream.range(0, scripts.size())
                    .forEach(
                        i ->
                            new OutputFolder(it, "", true)
                                .store(
                                    OutputFile.text(
                                        "diff/%s/%03d.smt2".formatted(id, i + 1),
                                        scripts.get(i),
                                        true))));
    return missing.isEmpty()
        ? new CertifyResult.Confirmed(solver.name(), confirmed, scripts.size(), List.of(), false)
        : new CertifyResult.NotConfirmed(confirmed, missing);
  }

  private static boolean isAboutItsFunction(SameCertificate.Proof proof) {
    UnaryOperator<String> simple =
        name ->
            name.replace("(anonymous namespace)", "")
                .replaceAll("(?<=\\boperator)\\b.*|[(\\[<].*", "")
                .replaceFirst(".*:", "");
    return Stream.concat(
            proof.claims().stream().map(SameCheck.Claim::symbol), proof.shielded().stream())
        .map(it -> simple.apply(Demangler.readable(it.replaceFirst(".*:", ""))))
        .anyMatch(simple.apply(proof.function().name())::equals);
  }

  private Version compiled(List<SameCertificate.Part> parts, Path root, Path scratch) {
    List<FileCode> files = new ArrayList<>();
    for (SameCertificate.Part part : parts) {
      HarmlessFlags.firstOther(part.input().flags(), Language.of(Path.of(part.input().file())))
          .filter(_ -> !options.trustFlags())
          .ifPresent(
              it -> {
                throw Values.bad(
                    "it has the flag %s; pass --trust-flags to use it".formatted(it), "");
              });
      files.add(FileCode.of(part.input(), root, scratch));
      if (!files.getLast().hash().equals(part.hash())) {
        throw Values.bad(part.input().file() + " has changed; run farkas diff again", "");
      }
    }
    return FileCode.linked(files, files.stream().map(it -> it.outline(root)).toList());
  }
}
