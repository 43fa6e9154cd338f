package org.farkas.app.diff.c;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.farkas.app.diff.DiffJob;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.certificate.json.CertificateDigest;
import org.farkas.proof.same.SameCheck;
import org.farkas.report.DiffReport.Place;
import org.farkas.source.language.DataModel;
import org.jspecify.annotations.NullMarked;

/**
 * The proofs for one module; see {@code docs/internals/diff.md}. The new version is read from the
 * work tree, and the old one from here.
 *
 * @param root the project, from the output folder
 * @param oldTexts by their paths from the root, with one character for each byte
 * @param proofs each may depend on the earlier ones
 */
@NullMarked
record SameCertificate(
    int format,
    String root,
    List<String> assumptions,
    List<Proof> proofs,
    List<Part> before,
    List<Part> after,
    Map<String, String> oldTexts) {
  static final int FORMAT = 1;

  /** What every proof assumes beside the data model. */
  static final List<String> ASSUMPTIONS =
      List.of(
          "the old version has no undefined behaviour, and both start in the same state",
          "operands are evaluated in clang's order, and floating point rounds to nearest",
          "time, stack use, addresses of variables, bits of a NaN, messages of assert and errno"
              + " after math.h do not count");

  record Part(FileCode.Input input, String hash) {}

  /** With {@code shielded} symbols, the proofs of the function's callers stand for its own. */
  record Proof(Place function, List<SameCheck.Claim> claims, List<String> shielded) {}

  static SameCertificate of(
      DiffJob job,
      Path root,
      List<FileCode> before,
      List<FileCode> after,
      DataModel model,
      List<Proof> proofs) {
    Map<String, String> texts = new TreeMap<>();
    for (FileCode code : before) {
      Stream.concat(Stream.of(root.resolve(code.input().file())), code.bitcode().files().stream())
          .map(job.versions::current)
          .filter(it -> Files.exists(job.versions.old(it)))
          .forEach(
              it ->
                  texts.put(
                      root.relativize(it).toString(),
                      ProjectFiles.text(job.versions.old(it), StandardCharsets.ISO_8859_1)));
    }
    return new SameCertificate(
        FORMAT,
        job.out.path().relativize(root).toString(),
        Stream.concat(ASSUMPTIONS.stream(), Stream.of(model.assumption().shown())).toList(),
        proofs,
        parts(before),
        parts(after),
        texts);
  }

  private static List<Part> parts(List<FileCode> files) {
    return files.stream().map(it -> new Part(it.input(), it.hash())).toList();
  }

  String text() {
    return CertificateDigest.sealed(RecordJson.write(this));
  }

  /** Empty if the file is missing, damaged or edited. */
  static Optional<SameCertificate> read(Path file) {
    return RecordJson.tree(file) instanceof ObjectNode tree
            && CertificateDigest.intact(ProjectFiles.text(file, StandardCharsets.UTF_8))
        ? RecordJson.read(tree.<JsonNode>without("digest"), SameCertificate.class)
            .filter(
                it ->
                    it.format == FORMAT
                        && it.assumptions.containsAll(ASSUMPTIONS)
                        && !it.before.isEmpty()
                        && !it.after.isEmpty())
        : Optional.empty();
  }
}
