package org.farkas.app.jvm;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.app.certify.CertificateSolver;
import org.farkas.app.certify.CertifyResult;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.certificate.json.CertificateDigest;
import org.farkas.job.UserInterface;
import org.farkas.job.output.ResultFolders;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.report.json.ResultReader;
import org.farkas.report.json.StoredResult;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** {@code farkas certify} for Java. It reads class files or compiles sources, and runs neither. */
@NullMarked
public final class JavaCertifyJob {
  private final CertificateSolver solver;
  private final UserInterface user;
  private final Budget budget;
  private final List<CertifyResult.Item> items = new ArrayList<>();
  private final List<String> uncertified = new ArrayList<>();
  private final Map<List<Path>, ClassPath> classPaths = new HashMap<>();

  /** The classes of one project share one build. */
  private @Nullable JavaCode built;

  public JavaCertifyJob(CertificateSolver solver, UserInterface user, Budget budget) {
    this.solver = solver;
    this.user = user;
    this.budget = budget;
  }

  public static boolean isClassFolder(Path folder) {
    return Files.exists(folder.resolve(StoredClass.FILE_NAME));
  }

  /** Checks the certificates of the class in a folder, or of the classes in its subfolders. */
  public CertifyResult run(Path folder) {
    try {
      Stream.concat(Stream.of(folder), ResultFolders.in(folder).stream())
          .filter(JavaCertifyJob::isClassFolder)
          .forEach(each -> checkClass(each.toAbsolutePath().normalize()));
    } finally {
      closeBuild();
      classPaths.values().forEach(ClassPath::close);
    }
    return new CertifyResult(items, uncertified);
  }

  private void checkClass(Path folder) {
    String name = String.valueOf(folder.getFileName());
    Optional<StoredResult> result = ResultReader.read(folder);
    List<JavaCertificate> all = new ArrayList<>();
    for (Path file : certificates(folder.resolve(JavaCertificate.FOLDER))) {
      if (budget.cancelled()) {
        return;
      }
      String id = String.valueOf(file.getFileName()).replace(".json", "");
      user.status(name, name + ": checking " + id);
      Optional<JavaCertificate> certificate = JavaCertificate.read(file);
      certificate.ifPresent(all::add);
      items.add(
          new CertifyResult.Item(
              name,
              id,
              certificate
                  .map(each -> verdict(folder, file, each, result))
                  .orElse(new CertifyResult.Refused("it can't be read"))));
    }
    result.stream()
        .flatMap(each -> each.items().stream())
        .filter(item -> item.infeasible() && all.stream().noneMatch(each -> supports(each, item)))
        .forEach(item -> uncertified.add(name + ": " + item.id()));
  }

  private static List<Path> certificates(Path folder) {
    return ProjectFiles.below(folder, ".json").stream()
        .filter(each -> folder.equals(each.getParent()))
        .toList();
  }

  private static boolean supports(JavaCertificate certificate, StoredResult.Item item) {
    return certificate.claims().stream().anyMatch(claim -> claim.target().equals(item.id()))
        && item.assumptions().containsAll(certificate.assumptions());
  }

  private CertifyResult.Verdict verdict(
      Path folder, Path file, JavaCertificate certificate, Optional<StoredResult> result) {
    if (!CertificateDigest.intact(SourceBuild.read(file))) {
      return new CertifyResult.Refused("it was edited: its digest does not match its contents");
    }
    if (certificate.claims().isEmpty()) {
      return new CertifyResult.Refused("it contains no claims");
    }
    if (!file.getFileName().toString().equals(certificate.id() + ".json")) {
      return new CertifyResult.Refused("its id is not the name of its file");
    }
    if (result
        .flatMap(StoredResult::sourceHash)
        .filter(hash -> !hash.equals(certificate.basis().classHash()))
        .isPresent()) {
      return new CertifyResult.Refused("it is for other class files than the results beside it");
    }
    ClassUnit unit;
    try {
      unit = open(folder, certificate);
    } catch (DiagnosticException e) {
      return new CertifyResult.Refused(e.diagnostic().message());
    } catch (InvalidPathException _) {
      return new CertifyResult.Refused("it can't be read");
    }
    return new ClaimsOfClass(unit, solver).check(String.valueOf(folder.getFileName()), certificate);
  }

  private ClassUnit open(Path folder, JavaCertificate certificate) {
    List<Path> recorded =
        certificate.basis().classPath().stream()
            .map(each -> StoredClass.resolved(each, folder))
            .toList();
    ClassPath classPath =
        recorded.isEmpty()
            ? compiled(StoredClass.read(folder).input(folder))
            : classPaths.computeIfAbsent(
                recorded.stream().filter(Files::exists).toList(), ClassPath::new);
    if (classPath.entryOf(certificate.function()).isEmpty()) {
      throw DiagnosticException.user(
          "class-not-found",
          "there is no class "
              + certificate.function()
              + (recorded.isEmpty() ? "" : " in " + recorded.getFirst() + "; build it again"),
          "");
    }
    return new ClassUnit(
        classPath,
        certificate.function(),
        Optional.of(certificate.basis().source())
            .filter(it -> !it.isEmpty())
            .map(it -> SourceBuild.read(StoredClass.resolved(it, folder))));
  }

  private ClassPath compiled(JavaInput input) {
    if (built == null || !built.input().equals(input)) {
      closeBuild();
      user.status("", "compiling " + input.path().map(Path::toString).orElse(""));
      built = new JavaCode(input, JavaCode.BuildUse.NEVER, user::note);
    }
    return built.classes().getFirst().classPath();
  }

  private void closeBuild() {
    if (built != null) {
      built.close();
      built = null;
    }
  }
}
