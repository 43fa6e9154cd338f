package org.farkas.app.delivery;

import java.util.Locale;
import java.util.Set;
import org.farkas.app.GenerateOptions;
import org.farkas.app.SourceRequest;
import org.farkas.app.StoredPaths;
import org.farkas.certificate.CertificateBasis;
import org.farkas.job.Version;
import org.farkas.model.Decision;
import org.farkas.source.SourceModel;
import org.jspecify.annotations.NullMarked;

/** The certificates of a function as files. */
@NullMarked
public final class CertificateFiles {
  public static final String FOLDER = "certificates";

  private CertificateFiles() {}

  /** What certificates that were made with these options rest on. */
  public static CertificateBasis basis(
      GenerateOptions options,
      SourceModel model,
      StoredPaths paths,
      String programHash,
      boolean foundWithZ3) {
    SourceRequest source = options.source();
    return new CertificateBasis(
        Version.text(),
        programHash,
        paths.file().toString(),
        paths.folder(),
        paths.otherNames(),
        paths.flags(),
        source.wrap(),
        options.criterion().name(),
        source.onRequest(),
        options.scope().name().toLowerCase(Locale.ROOT),
        options.shapes(),
        options.precondition(),
        source.entries().further().in(model),
        source.entries().volatileReads(),
        foundWithZ3,
        source.onRequest().stream().anyMatch(Decision.Kind::dataFlow)
            ? source.entries().units()
            : Set.of(),
        source.entries().cpp());
  }

  /** The path of a certificate within its function's folder. */
  public static String path(String id) {
    return FOLDER + "/" + id + ".json";
  }
}
