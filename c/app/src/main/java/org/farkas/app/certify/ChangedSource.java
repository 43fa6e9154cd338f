package org.farkas.app.certify;

import java.nio.file.Path;
import org.farkas.app.CheckedProgram;
import org.farkas.app.delivery.InputsFile;
import org.farkas.base.DiagnosticException;
import org.farkas.certificate.CertificateBasis;
import org.farkas.replay.store.SuiteStore;
import org.farkas.source.cpp.Edition.Feature;
import org.jspecify.annotations.NullMarked;

/** Tells whether a certificate was made for another version of its source. */
@NullMarked
final class ChangedSource {
  private ChangedSource() {}

  /**
   * Compares the source with what a unit's folder records.
   *
   * <p>The hash of a first-edition C++ certificate also covers text that Farkas no longer
   * generates. The unit's tests record hashes of the source and its headers, which serve instead.
   * Without them, the claims are proved again for the source as it is.
   */
  static boolean since(CertificateBasis basis, Path folder, CheckedProgram engine) {
    if (basis.cpp().has(Feature.SOURCE_HASH)) {
      return !engine.programHash(basis.flags()).equals(basis.programHash());
    }
    try {
      return !InputsFile.isCurrent(SuiteStore.read(folder.resolve(InputsFile.PATH)), engine);
    } catch (DiagnosticException _) {
      return false;
    }
  }
}
