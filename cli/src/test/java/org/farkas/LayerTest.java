package org.farkas;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.testing.Modules;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The product keeps to the layers, and the rules notice when code does not. */
class LayerTest {
  private static final String PLANTED = "org.farkas.planted";

  /** These classes still allow for something that an earlier release stored. Add none. */
  private static final List<String> MAY_NAME_RELEASES =
      List.of(
          // These two read the text of Java suites, which may be installed outside any output
          // folder.
          "app/jvm/install/InstalledSuite",
          "jvm/trial/Suite",
          // With these two, certify still confirms old certificates. Only the source shows which
          // certificates need them, so a conversion would have to withdraw them all.
          "app/certify/SourceAgreement",
          "model/AssumptionTemplate",
          // The key of an old checkpoint hashes the preprocessed source, so only a run can match
          // it.
          "app/project/module/CheckpointKey",
          // Only its comment is about old files. Some of today's tests have no scenario either.
          "replay/store/StoredTest");

  @TestFactory
  Stream<DynamicTest> theProductKeepsTo() {
    JavaClasses product =
        new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("org.farkas");
    assertThat(product).isNotEmpty();
    Stream<DynamicTest> layers =
        new LayerRules("org.farkas")
            .all(product).stream()
                .map(
                    rule ->
                        DynamicTest.dynamicTest(rule.getDescription(), () -> rule.check(product)));
    // This one is initialised while the options are read, before other threads start.
    DynamicTest deadlocks =
        DynamicTest.dynamicTest(
            "no deadlock in class initialisation",
            () ->
                assertThat(
                        product.stream()
                            .filter(LayerTest::initialisesASubtype)
                            .map(JavaClass::getSimpleName))
                    .containsExactly("TestFramework"));
    return Stream.concat(layers, Stream.of(deadlocks));
  }

  /** Code that reads an older format says which releases wrote it, so their names give it away. */
  @Test
  void onlyUpgradeKnowsEarlierReleases() throws IOException {
    Predicate<String> namesARelease =
        Pattern.compile(
                "(?i)\\b(fd83ee40|4939df9d|c591462f|4be7d481|ba59f508|0\\.1\\.0|legacy)\\b|\\b(earlier|older|former|previous)[\\s*/]+(releases?\\b(?!"
                    + " of the JDK)|Farkas)"
                    + "|released[\\s*/]+(version|result)|\\bolder[\\s*/]+(files|manifests|formats)|(suites|results|certificates)"
                    + " of (earlier|early|older) versions")
            .asPredicate();
    assertThat("// Older files lack it.").matches(namesARelease);
    List<String> naming = new ArrayList<>();
    for (Path file : Modules.files("src/main/java")) {
      if (!file.toString().matches(".*org/farkas/(upgrade|benchmarks)/.*")
          && namesARelease.test(Files.readString(file))) {
        naming.add(file.toString().replaceAll(".*/org/farkas/|\\.java$", ""));
      }
    }
    assertThat(naming).containsExactlyInAnyOrderElementsOf(MAY_NAME_RELEASES);
  }

  /** Two threads that first use such a type and its subtype wait for each other (JLS 12.4.2). */
  private static boolean initialisesASubtype(JavaClass type) {
    boolean initialisedBySubtypes =
        !type.isInterface()
            || type.getMethods().stream()
                .anyMatch(
                    it ->
                        Collections.disjoint(
                            it.getModifiers(), Set.of(JavaModifier.ABSTRACT, JavaModifier.STATIC)));
    return initialisedBySubtypes
        && !type.isEnum()
        && type.getStaticInitializer().stream()
            .flatMap(each -> each.getAccessesFromSelf().stream())
            .anyMatch(each -> type.getAllSubclasses().contains(each.getTargetOwner()));
  }

  @Test
  void aClassOutsideTheTableIsNoticed() {
    assertThat(violations(rules().onlyKnownPackages()))
        .contains("Unlisted lies in no package of the layer table");
  }

  @Test
  void anImportFromAHigherLayerIsNoticed() {
    assertThat(violations(rules().onlyLowerLayers()))
        .contains("base.UsesHigherLayer")
        .doesNotContain("cli.UsesLowerLayers.");
  }

  @Test
  void aLanguageInTheNeutralCoreIsNoticed() {
    assertThat(violations(rules().neutralCore()))
        .contains("job.UsesOneLanguage.machine")
        .doesNotContain("job.UsesOneLanguage.neutral")
        .doesNotContain("proof.UsesTheMachine");
    assertThat(violations(rules().onlyLowerLayers())).doesNotContain("job.UsesOneLanguage");
  }

  @Test
  void theMachineInTheCheckerIsNoticed() {
    assertThat(violations(rules().independentChecker()))
        .contains("proof.UsesTheMachine.memory")
        .doesNotContain("proof.UsesTheMachine.library")
        .doesNotContain("job.UsesOneLanguage");
  }

  @Test
  void anImportFromASiblingIsNoticed() {
    assertThat(violations(rules().siblingsApart()))
        .contains("emit.gtest.UsesSibling")
        .doesNotContain("exec.memory.UsesSiblingWhereAllowed.");
  }

  @Test
  void aUseOfUpgradeOutsideTheEntryPointsIsNoticed() {
    assertThat(violations(rules().upgradeOnlyAtEntryPoints()))
        .contains("cli.UsesUpgrade.step")
        .doesNotContain("cli.OutputFolders.step");
  }

  @Test
  void aThirdPartyTypeOutsideItsPackageIsNoticed() {
    assertThat(violations(rules().vendorsInTheirPackages()))
        .contains("base.UsesVendor")
        .contains("base.UsesUnlistedVendor")
        .doesNotContain("cli.UsesLowerLayers.");
  }

  @Test
  void theConsoleOutsideCliIsNoticed() {
    assertThat(violations(rules().consoleOnlyInCli()))
        .contains("base.Prints.print")
        .contains("base.Prints.stop")
        .doesNotContain("cli.UsesLowerLayers.");
  }

  @Test
  void aCycleIsNoticedAtItsDepth() {
    assertThat(rules().noCycles(2).evaluate(planted()).hasViolation()).isTrue();
    assertThat(violations(rules().noCycles(2))).contains("Cycle detected").contains("exec.library");
    assertThat(violations(rules().noCycles(1))).doesNotContain("exec.library");
  }

  private static LayerRules rules() {
    return new LayerRules(PLANTED);
  }

  private static JavaClasses planted() {
    return new ClassFileImporter().importPackages(PLANTED);
  }

  private static String violations(ArchRule rule) {
    return String.join("\n", rule.evaluate(planted()).getFailureReport().getDetails());
  }
}
