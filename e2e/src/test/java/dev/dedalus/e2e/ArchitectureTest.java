package dev.dedalus.e2e;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.toCollection;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks the dependencies between modules and packages against {@link ProductModule}. A rule that
 * names a package without classes fails, so renaming a package cannot switch a rule off.
 */
@Order(1)
class ArchitectureTest {
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importPackages("dev.dedalus")
          .that(
              not(
                  resideInAnyPackage(
                      "dev.dedalus.testcluster",
                      "dev.dedalus.history",
                      "dev.dedalus.load",
                      "dev.dedalus.certificates")));

  @Test
  void theModulesListExactlyThePackagesThatExist() {
    assertEquals(
        List.copyOf(
            CLASSES.stream().map(JavaClass::getPackageName).collect(toCollection(TreeSet::new))),
        Arrays.stream(ProductModule.values())
            .flatMap(module -> module.packages().stream())
            .sorted()
            .toList());
  }

  @ParameterizedTest
  @EnumSource
  void packagesUseOnlyLowerLayersAndTheDependenciesOfTheirModule(ProductModule module) {
    List<String> lower = new ArrayList<>();
    module.dependencies().forEach(dependency -> lower.addAll(dependency.packages()));
    for (List<String> layer : module.layers()) {
      for (String name : layer) {
        forbid(in(name), resideInAPackage("dev.dedalus..").and(not(in(lower).or(in(name)))));
      }
      lower.addAll(layer);
    }
  }

  @Test
  void topLevelPackagesHaveNoCycles() {
    slices().matching("dev.dedalus.(*)..").should().beFreeOfCycles().check(CLASSES);
  }

  /** A checker that reused the rewrites' code would repeat their mistakes. */
  @Test
  void theCertificateCheckerSharesNoCodeWithTheRewrites() {
    forbid(
        in("dev.dedalus.certificate.."),
        in(
            "dev.dedalus.semantics.replicated..",
            "dev.dedalus.analysis..",
            "dev.dedalus.rewrite..",
            "dev.dedalus.evaluate..",
            "dev.dedalus.cost..",
            "dev.dedalus.plan.."));
  }

  @Test
  void theOneNodeModelSharesNoCodeWithTheExpansion() {
    forbid(in("dev.dedalus.testing.service.."), in("dev.dedalus.semantics.replicated.."));
  }

  @Test
  void theOptimizerHasNoNetworkAndNoThreads() {
    DescribedPredicate<JavaClass> optimizer =
        in(ProductModule.TOOLS)
            .or(in(ProductModule.TOOLS.dependencies().toArray(ProductModule[]::new)));
    forbid(optimizer, resideInAnyPackage("java.util.concurrent..", "java.nio.channels.."));
    // The JDK gives the jar of a class only as a URL.
    forbid(
        optimizer.and(DescribedPredicate.not(JavaClass.Predicates.simpleName("JarHashes"))),
        resideInAnyPackage("java.net.."));
    forbid(optimizer, JavaClass.Predicates.belongToAnyOf(Thread.class, ThreadLocal.class));
  }

  @Test
  void onlyResourcesTheOperatorAndTheCommandUseKubernetes() {
    confine(
        "io.fabric8.kubernetes..",
        in("dev.dedalus.crds.resource").or(in(ProductModule.OPERATOR, ProductModule.CLI)));
    confine("io.fabric8..", in(ProductModule.CRDS, ProductModule.OPERATOR, ProductModule.CLI));
    confine("io.javaoperatorsdk..", in(ProductModule.OPERATOR));
    confine("io.quark*..", in(ProductModule.OPERATOR));
  }

  /** Quarkus brings another version of Netty, so the operator must not load code that uses ours. */
  @Test
  void onlyNodesRoutersClientsAndTheLocalClusterUseNetty() {
    confine(
        "io.netty..",
        in(ProductModule.NODE_IMAGE, ProductModule.CLIENT)
            .or(
                in(
                    "dev.dedalus.cli.bench",
                    "dev.dedalus.cli.bulk",
                    "dev.dedalus.cli.dev",
                    "dev.dedalus.cli.local")));
  }

  /** The node image lacks the SDK, and one class must control all of its defaults. */
  @Test
  void onlyTheBackupStoreUsesTheAwsSdk() {
    confine("software.amazon..", in("dev.dedalus.admin.s3"));
    forbid(in(ProductModule.NODE_IMAGE), in("dev.dedalus.admin.s3"));
  }

  /** A mapper is slow to create, and each one has its own caches. */
  @Test
  void onlyClassesWithSpecialSettingsCreateAJsonMapper() {
    noClasses()
        .that()
        // The client cannot depend on the optimizer, which has the shared mappers.
        .haveNameNotMatching(
            ".*[.](Json|CatalogueJson|HttpFields|AffinityCheck|InputsHash|TlsState)")
        .should()
        .callCodeUnitWhere(
            DescribedPredicate.describe(
                "a mapper is created",
                call ->
                    call.getTargetOwner().isAssignableTo(ObjectMapper.class)
                        && List.of("<init>", "builder").contains(call.getName())))
        .check(CLASSES);
  }

  @Test
  void onlyTheCommandUsesPicocli() {
    confine("picocli..", in(ProductModule.CLI));
  }

  @Test
  void aRuleFailsIfItIsBrokenOrMatchesNothing() {
    DescribedPredicate<JavaClass> node = in("dev.dedalus.node");
    DescribedPredicate<JavaClass> wal = in("dev.dedalus.wal");
    assertThrows(AssertionError.class, () -> forbid(node, wal));
    assertThrows(AssertionError.class, () -> in("dev.dedalus.renamed"));
    assertThrows(AssertionError.class, () -> confine("org.unused..", node));
  }

  private static void forbid(
      DescribedPredicate<JavaClass> users, DescribedPredicate<JavaClass> used) {
    noClasses().that(users).should().dependOnClassesThat(used).check(CLASSES);
  }

  /** Requires that a library is used, and only by the given classes. */
  private static void confine(String library, DescribedPredicate<JavaClass> users) {
    DescribedPredicate<JavaClass> inLibrary = resideInAPackage(library);
    assertTrue(
        CLASSES.stream()
            .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
            .anyMatch(dependency -> inLibrary.test(dependency.getTargetClass())),
        "nothing uses " + library);
    forbid(not(users), inLibrary);
  }

  private static DescribedPredicate<JavaClass> in(ProductModule... modules) {
    return in(Arrays.stream(modules).flatMap(module -> module.packages().stream()).toList());
  }

  private static DescribedPredicate<JavaClass> in(String... packages) {
    return in(List.of(packages));
  }

  private static DescribedPredicate<JavaClass> in(List<String> packages) {
    for (String name : packages) {
      assertTrue(CLASSES.stream().anyMatch(resideInAPackage(name)), "no class is in " + name);
    }
    return resideInAnyPackage(packages.toArray(String[]::new));
  }
}
