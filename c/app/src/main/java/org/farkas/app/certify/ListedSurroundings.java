package org.farkas.app.certify;

import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.certificate.Certificate;
import org.farkas.exec.library.Surroundings;
import org.farkas.model.Assumption;
import org.farkas.model.NamedAssumption;
import org.farkas.model.NamedAssumption.Name;
import org.farkas.source.SourceModel;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** What the assumptions of a certificate say of the surroundings. */
@NullMarked
public final class ListedSurroundings {
  private ListedSurroundings() {}

  /** Those in which the certificate claims to hold. */
  static Surroundings of(Certificate certificate) {
    if (certificate.checked().isPresent()) {
      Set<NamedAssumption> accepted =
          certificate.assumptions().stream()
              .filter(each -> each.kind() == Assumption.Kind.ACCEPTED)
              .flatMap(each -> NamedAssumption.ofKey(each.subject()).stream())
              .collect(Collectors.toSet());
      return new Surroundings(accepted, Set.of(), certificate.checked().get().ownCallsOnly());
    }
    Set<Name> general = EnumSet.noneOf(Name.class);
    for (Name name : Name.values()) {
      if (certificate.assumptions().stream().anyMatch(each -> each.kind() == name.kind())) {
        general.add(name);
      }
    }
    if (!(certificate.argument() instanceof Certificate.Intervals)) {
      general.add(Name.NO_INTERRUPTS); // provers list it only if the unit has a volatile read
    }
    return new Surroundings(Set.of(), general, true);
  }

  /** Whether it lists an assumption about the surroundings that no user has accepted. */
  public static boolean unaccepted(Certificate certificate, SourceModel source) {
    return certificate.assumptions().stream().anyMatch(each -> needsAcceptance(each, source));
  }

  /** Whether a prover's assumption is one that the checker must do without. */
  static boolean needsAcceptance(Assumption assumption, SourceModel source) {
    boolean reference =
        assumption.kind() == Assumption.Kind.DECLARED_ARRAY
            && source.language().has(Language.Trait.GENERATED_ENTRIES);
    return !reference && Stream.of(Name.values()).anyMatch(it -> it.kind() == assumption.kind());
  }
}
