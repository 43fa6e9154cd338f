package org.farkas.source.language;

import java.util.List;
import java.util.Optional;
import org.farkas.model.Assumption;
import org.farkas.model.AssumptionTemplate;
import org.jspecify.annotations.NullMarked;

/**
 * The properties of the basic types that differ between targets.
 *
 * @param pointerBytes size of a data pointer, and of {@code long}
 * @param target the embedded processor that the model stands for; empty if there is none
 * @param proofObstacle why no proof in this model holds for that processor
 * @param guessedFlags whether the project has a build that has not confirmed the flags
 * @param floats how the build may evaluate floating-point code
 */
@NullMarked
public record DataModel(
    int pointerBytes,
    boolean signedChar,
    boolean shortEnums,
    String target,
    Optional<String> proofObstacle,
    boolean guessedFlags,
    FloatMode floats) {
  public DataModel(int pointerBytes, boolean signedChar) {
    this(pointerBytes, signedChar, false, "", Optional.empty(), false, FloatMode.STRICT);
  }

  /** The model of an x86 program that is compiled with these flags. */
  public static DataModel of(int pointerBytes, List<String> flags) {
    boolean signedChar = true;
    for (String flag : flags) {
      signedChar =
          switch (flag) {
            case "-fsigned-char", "-fno-unsigned-char" -> true;
            case "-funsigned-char", "-fno-signed-char" -> false;
            default -> signedChar;
          };
    }
    boolean shortEnums = flags.lastIndexOf("-fshort-enums") > flags.lastIndexOf("-fno-short-enums");
    return new DataModel(
        pointerBytes, signedChar, shortEnums, "", Optional.empty(), false, FloatMode.STRICT);
  }

  /** The same model as a stand-in for an embedded processor. */
  public DataModel standingFor(String processor, Optional<String> obstacle, boolean guessed) {
    return new DataModel(
        pointerBytes, signedChar, shortEnums, processor, obstacle, guessed, floats);
  }

  /** The same model in a build that may evaluate floating-point code in this way. */
  public DataModel with(FloatMode mode) {
    return new DataModel(
        pointerBytes, signedChar, shortEnums, target, proofObstacle, guessedFlags, mode);
  }

  /** The model in words, if it stands for an embedded processor. */
  public Optional<String> ofTarget() {
    return target.isEmpty() && proofObstacle.isEmpty()
        ? Optional.empty()
        : Optional.of(assumption().subject());
  }

  /** The assumption of every proof. The model is its subject, so {@code certify} compares it. */
  public Assumption assumption() {
    String model =
        "32-bit int, %d-bit long, %s char"
                .formatted(Byte.SIZE * pointerBytes, signedChar ? "signed" : "unsigned")
            + (shortEnums ? ", short enums" : "")
            + (guessedFlags ? ", guessed compiler flags" : "");
    String obstacle = proofObstacle.map(" (no proofs, because %s)"::formatted).orElse("");
    return target.isEmpty()
        ? AssumptionTemplate.DATA_MODEL.of(model + obstacle)
        : AssumptionTemplate.EMBEDDED_DATA_MODEL.of(model, target + obstacle);
  }
}
