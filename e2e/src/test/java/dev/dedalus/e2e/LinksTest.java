package dev.dedalus.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Checks that every relative link in a Markdown page, and every page of the manual that another
 * file cites, leads to an existing file and heading.
 */
class LinksTest {
  private static final Pattern LINK = Pattern.compile("]\\((?![a-z]+:)([^)#\\s]*)#?([^)\\s]*)\\)");
  private static final Pattern HEADING = Pattern.compile("#+ +(.*)");
  private static final Pattern CITATION = Pattern.compile("(docs/[\\w/-]+\\.md)#?([\\w-]*)");

  /** Released files, which must not change, and this test with its deliberately broken links. */
  private static final Pattern EXEMPT =
      Pattern.compile("/revision-\\d/|/released/|/LinksTest\\.java$");

  /** Stands for the page of any error code. */
  private static final String PLACEHOLDER = "docs/errors/CODE.md";

  @Test
  void everyLinkHasATarget() {
    List<String> broken = new ArrayList<>();
    for (Path page : Repository.files("")) {
      if (page.toString().endsWith(".md") && !page.toString().contains("/src/")) {
        broken.addAll(brokenLinks(page, Repository.lines(page)));
      }
    }
    assertEquals("", String.join("\n", broken));
  }

  @Test
  void missingFilesAndHeadingsAreFound() {
    List<String> page =
        List.of(
            "[a](../README.md#documentation) [b](../README.md#nowhere) [c](nothing.md)",
            "[d](https://example.com/page#part) `[e](code.md)`",
            "```",
            "[f](fenced.md)",
            "```");
    assertEquals(
        List.of("docs/page.md: ../README.md#nowhere", "docs/page.md: nothing.md#"),
        brokenLinks(Path.of("docs/page.md"), page));
  }

  @Test
  void everyCitedPageExists() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path file : Repository.files("")) {
      Path absolute = Repository.ROOT.resolve(file);
      if (Files.isRegularFile(absolute) && !EXEMPT.matcher(file.toString()).find()) {
        // This encoding accepts binary files too.
        String text = Files.readString(absolute, StandardCharsets.ISO_8859_1);
        brokenCitations(text).forEach(citation -> broken.add(file + ": " + citation));
      }
    }
    assertEquals("", String.join("\n", broken));
  }

  @Test
  void citationsOfMissingPagesAndHeadingsAreFound() {
    String text = "See docs/index.md#dedalus-operator, docs/index.md#nowhere or docs/nothing.md.";
    assertEquals(List.of("docs/index.md#nowhere", "docs/nothing.md"), brokenCitations(text));
  }

  private static List<String> brokenCitations(String text) {
    List<String> broken = new ArrayList<>();
    Matcher citation = CITATION.matcher(text);
    while (citation.find()) {
      String page = citation.group(1);
      if (!page.equals(PLACEHOLDER) && !exists(Path.of(page), citation.group(2))) {
        broken.add(citation.group());
      }
    }
    return broken;
  }

  private static List<String> brokenLinks(Path page, List<String> lines) {
    List<String> broken = new ArrayList<>();
    for (String line : prose(lines)) {
      Matcher link = LINK.matcher(line.replaceAll("`[^`]*`", ""));
      while (link.find()) {
        Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
        String anchor = link.group(2);
        if (!exists(target, anchor)) {
          broken.add(page + ": " + link.group(1) + "#" + anchor);
        }
      }
    }
    return broken;
  }

  private static boolean exists(Path target, String anchor) {
    return Files.exists(Repository.ROOT.resolve(target))
        && (anchor.isEmpty() || anchors(target).contains(anchor));
  }

  /** Returns the anchors that GitHub derives from the headings of a page. */
  private static Set<String> anchors(Path page) {
    Set<String> anchors = new HashSet<>();
    for (String line : prose(Repository.lines(page))) {
      Matcher heading = HEADING.matcher(line);
      if (heading.matches()) {
        String title = heading.group(1).toLowerCase(Locale.ROOT);
        anchors.add(title.replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-'));
      }
    }
    return anchors;
  }

  /** Returns the lines outside fenced code blocks. */
  private static List<String> prose(List<String> lines) {
    List<String> prose = new ArrayList<>();
    boolean fenced = false;
    for (String line : lines) {
      if (line.strip().startsWith("```")) {
        fenced = !fenced;
      } else if (!fenced) {
        prose.add(line);
      }
    }
    return prose;
  }
}
