package org.farkas.app.jvm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.base.json.JsonText;
import org.farkas.base.json.RecordJson;
import org.farkas.certificate.json.CertificateDigest;
import org.farkas.criteria.Target;
import org.farkas.job.output.OutputFile;
import org.farkas.jvm.classes.LoopFact;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.model.Assumption;
import org.farkas.model.AssumptionTemplate;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * The dead branches of one method, as {@code docs/internals/formats/certificate.md} describes them.
 *
 * @param function the unit
 * @param assumptions their stored texts
 */
@NullMarked
record JavaCertificate(
    int format,
    String language,
    String id,
    String file,
    String function,
    Basis basis,
    List<Claim> claims,
    List<String> assumptions,
    Relaxation relaxation) {
  static final int FORMAT = 3;
  static final String FOLDER = "certificates";

  /**
   * The code that the proof is about.
   *
   * @param classPath as in {@link StoredClass}; empty if Farkas compiled the sources itself
   * @param source named in the same way; empty unless the targets are those of its decisions
   */
  record Basis(String version, String classHash, List<String> classPath, String source) {}

  /** An infeasible target. */
  record Claim(String target, String at, int line, String text, String outcome) {
    static Claim of(Target target) {
      return new Claim(
          target.id(),
          target.where().file(),
          target.where().line(),
          target.text(),
          target.outcome());
    }
  }

  /**
   * The proof.
   *
   * @param method as {@link #nameOf} gives it
   */
  record Relaxation(String method, List<LoopFact> loopFacts) {}

  static String nameOf(MethodFacts method) {
    return method.owner() + "." + method.name() + method.descriptor();
  }

  /** What a proof about a method assumes. */
  static List<Assumption> assumptionsOf(MethodFacts method) {
    List<AbstractInsnNode> code = List.of(method.code().node().instructions.toArray());
    List<Assumption> assumptions =
        new ArrayList<>(
            List.of(AssumptionTemplate.JAVA_CODE.of(), AssumptionTemplate.JAVA_VALUES.of()));
    if (code.stream()
        .anyMatch(
            it -> it.getOpcode() == Opcodes.INSTANCEOF || it.getOpcode() == Opcodes.CHECKCAST)) {
      assumptions.add(AssumptionTemplate.JAVA_TYPES.of());
    }
    if (code.stream().anyMatch(JavaCertificate::usesStrings)) {
      assumptions.add(AssumptionTemplate.JAVA_STRINGS.of());
    }
    return assumptions;
  }

  private static boolean usesStrings(AbstractInsnNode instruction) {
    return switch (instruction) {
      case MethodInsnNode call -> call.owner.matches("java/lang/String(Builder)?");
      case InvokeDynamicInsnNode call -> call.bsm.getOwner().endsWith("/StringConcatFactory");
      default -> false;
    };
  }

  /** The file of a certificate that the checker has confirmed with this solver. */
  OutputFile toFile(String solver) {
    ObjectNode members = (ObjectNode) RecordJson.node(this);
    members.putObject("checked").put("solver", solver);
    String text = JsonText.of(json -> RecordJson.write(json, members));
    return OutputFile.text(FOLDER + "/" + id + ".json", CertificateDigest.sealed(text), false);
  }

  /** Empty if the file is missing, damaged or of another format. Does not check the digest. */
  static Optional<JavaCertificate> read(Path file) {
    JsonNode tree = RecordJson.tree(file);
    if (tree.path("basis") instanceof ObjectNode basis && !basis.has("source")) {
      basis.put("source", "");
    }
    return tree instanceof ObjectNode members
        ? RecordJson.read(
                members.<ObjectNode>without(List.of("digest", "checked")), JavaCertificate.class)
            .filter(each -> each.format() == FORMAT && each.isComplete())
        : Optional.empty();
  }

  private boolean isComplete() {
    return Stream.of(claims, assumptions, basis.classPath(), relaxation.loopFacts())
        .noneMatch(list -> list.contains(null));
  }

  /** The argument in words. */
  String argument() {
    int facts = relaxation.loopFacts().size();
    return "No call of its method reaches this target. Farkas wrote the bytecode as one formula, in"
        + " which fields, array elements and the results of calls can have any value. A solver"
        + " showed that no values satisfy the target."
        + (facts == 0 ? "" : " The proof uses loop invariants (%d).".formatted(facts));
  }
}
