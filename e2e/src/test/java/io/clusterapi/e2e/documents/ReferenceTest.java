package io.clusterapi.e2e.documents;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.documents.SettingsInCode.Use;
import io.clusterapi.e2e.documents.SettingsPage.Setting;
import io.clusterapi.local.settings.SettingCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The generated pages of docs/reference are those that the code gives. */
class ReferenceTest {
  private static final Path FOLDER = Manual.ROOT.resolve("docs/reference");

  private static SettingsPage page;

  @BeforeAll
  static void readTheSettings() throws IOException {
    page = SettingsPage.read();
  }

  @Test
  void thePageOfKindsIsThatOfTheCrds() throws IOException {
    assertThat(KindsPage.definitions()).isNotEmpty();
    check("kinds.md", KindsPage.render());
  }

  @Test
  void thePageOfCommandsIsThatOfClusterctl() throws IOException {
    check("clusterctl.md", CommandsPage.render());
  }

  @Test
  void thePageOfSettingsIsThatOfTheCode() throws IOException {
    check("settings.md", page.render());
  }

  @Test
  void thePageOfReasonsIsThatOfTheCatalogue() throws IOException {
    check("reasons.md", ReasonsPage.render());
  }

  @Test
  void thePageOfPinnedFactsIsThatOfTheTable() throws IOException {
    check("pinned.md", PinnedPage.render());
  }

  @Test
  void everySettingHasATypeThatAcceptsItsDefault() {
    assertThat(page.settings())
        .allSatisfy(setting ->
            assertThat(SettingCatalog.typeOf(setting.key().replaceAll("<[a-z]+>", "gateway")))
                .as("the line of %s in the launcher's types.txt", setting.key())
                .isPresent());
    assertThat(page.uses())
        .allSatisfy(use ->
            assertThat(
                    use.standard().flatMap(value -> SettingCatalog.findProblem(use.key(), value)))
                .isEmpty());
  }

  @Test
  void everyKeyOfTheCodeIsDescribed() {
    assertThat(page.uses()).hasSizeGreaterThan(40);
    assertThat(page.uses())
        .filteredOn(use -> page.settings().stream().noneMatch(setting -> setting.describes(use)))
        .as("keys without an entry in the settings.yaml of their module")
        .isEmpty();
  }

  @Test
  void everyKeyIsDescribedOnceAndByAModuleThatReadsIt() {
    assertThat(page.settings()).extracting(Setting::key).doesNotHaveDuplicates();
    assertThat(page.settings()).extracting(Setting::section).isSubsetOf(SettingsPage.SECTIONS);
    assertThat(page.settings()).extracting(Setting::meaning).doesNotContain("");
    assertThat(page.settings())
        .filteredOn(setting ->
            page.uses().stream()
                .filter(setting::describes)
                .map(Use::module)
                .noneMatch(setting.module()::equals))
        .as("entries of a settings.yaml whose module does not read them")
        .isEmpty();
  }

  @Test
  void noEntryRepeatsADefaultOfTheCode() {
    assertThat(page.settings())
        .filteredOn(each -> each.standard().isPresent() && page.defaultInCode(each).isPresent())
        .as("entries of a settings.yaml with a default, although the code has one")
        .isEmpty();
  }

  private static void check(String name, String wanted) throws IOException {
    Path file = FOLDER.resolve(name);
    assertThat(Manual.isGenerated(file)).as("Manual lists %s as generated", name).isTrue();
    if (Boolean.getBoolean("golden.write")) {
      Files.writeString(file, wanted);
    }
    assertThat(file)
        .as(
            "run: mvn -pl e2e -am package -Dtest=ReferenceTest -Dgolden.write=true"
                + " -Dsurefire.failIfNoSpecifiedTests=false")
        .hasContent(wanted);
  }
}
