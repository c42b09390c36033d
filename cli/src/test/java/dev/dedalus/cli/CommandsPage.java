package dev.dedalus.cli;

import static java.util.stream.Collectors.joining;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Renders docs/reference/commands.md from the command model, which also produces the help. */
final class CommandsPage {
  private static final String INTRODUCTION =
      """
      # Commands

      <!-- Do not edit. UsageTest rewrites this page with -Daccept=true. -->

      *This page is generated from the help texts of the commands in `cli/`.*

      Every command also accepts `--help` and `--version`.
      [Command-line conventions](command-line.md) describes the input files, the JSON output and the
      RBAC permissions of the plugin.
      """;

  /** Help text that Markdown shows as code: code, a quoted command, an option or a field. */
  private static final Pattern CODE =
      Pattern.compile(
          "`[^`]+`|(?<!\\w)'[^']+'(?!\\w)"
              + "|--[a-z][a-z*-]*|--(?= )|\\*\\.ded|\\$\\w+|s3://[\\w/]+|DEDALUS_\\w+"
              + "|\\b(?:spec|durability)(?:\\.\\w+)+");

  private static final Pattern PAGE = Pattern.compile("docs/([a-z/-]+\\.md)");

  /** An option that so many commands have is described only once. */
  private static final int COMMON_USES_MIN = 5;

  private static final String TABLE_HEAD = "\n| Argument | Description |\n| --- | --- |\n";

  private CommandsPage() {}

  static String of(CommandLine... programs) {
    StringBuilder page = new StringBuilder(INTRODUCTION);
    List<String> all =
        Stream.of(programs)
            .flatMap(program -> program.getSubcommands().values().stream())
            .flatMap(command -> rows(command.getCommandSpec()))
            .toList();
    List<String> common =
        all.stream()
            .filter(
                row -> row.startsWith("| `-") && Collections.frequency(all, row) >= COMMON_USES_MIN)
            .distinct()
            .toList();
    page.append("\n## Common options\n\nA command's synopsis shows which of these it accepts.\n")
        .append(TABLE_HEAD)
        .append(String.join("", common));
    for (CommandLine program : programs) {
      List<CommandSpec> commands =
          program.getSubcommands().values().stream().map(CommandLine::getCommandSpec).toList();
      page.append(heading("##", program.getCommandSpec()));
      page.append("\n| Command | Purpose |\n| --- | --- |\n");
      commands.forEach(command -> page.append(summary(command)));
      page.append(blocks(program.getCommandSpec().usageMessage().footer()));
      commands.forEach(command -> page.append(section(command, common)));
    }
    return page.toString();
  }

  private static String heading(String level, CommandSpec command) {
    return "\n%s %s\n%s"
        .formatted(level, command.qualifiedName(), blocks(command.usageMessage().description()));
  }

  private static String summary(CommandSpec command) {
    return "| [`%s`](#%s) | %s |\n"
        .formatted(
            command.name(),
            command.qualifiedName().replace(' ', '-'),
            markdown(command.usageMessage().description()[0]));
  }

  private static String section(CommandSpec command, List<String> common) {
    command.usageMessage().width(100);
    Help help = new Help(command, Help.defaultColorScheme(Help.Ansi.OFF));
    String synopsis = "\n```text\n" + help.synopsis(0).stripTrailing() + "\n```\n";
    String arguments = rows(command).filter(row -> !common.contains(row)).collect(joining());
    return heading("###", command)
        + synopsis
        + (arguments.isEmpty() ? "" : TABLE_HEAD + arguments)
        + blocks(command.usageMessage().footer());
  }

  private static Stream<String> rows(CommandSpec command) {
    Stream<OptionSpec> options =
        command.options().stream()
            .filter(option -> !option.usageHelp() && !option.versionHelp())
            .sorted(Help.createShortOptionNameComparator());
    return Stream.<ArgSpec>concat(command.positionalParameters().stream(), options)
        .filter(argument -> !argument.hidden())
        .map(CommandsPage::row);
  }

  private static String row(ArgSpec argument) {
    String name = argument.paramLabel();
    if (argument instanceof OptionSpec option) {
      String value = option.arity().min() == 0 ? "[=" + name + "]" : " " + name;
      name = String.join(", ", option.names()) + (option.arity().max() == 0 ? "" : value);
    }
    String description = markdown(String.join(" ", argument.description()));
    return "| `" + name + "` | " + description.replace("|", "\\|") + " |\n";
  }

  /** Each line of help is a paragraph, except that adjacent indented lines form a code block. */
  private static String blocks(String[] lines) {
    return Arrays.stream(lines)
        .filter(line -> !line.isEmpty())
        .map(line ->
            line.startsWith("  ")
                ? "\n```text\n" + line.substring(2) + "\n```\n"
                : "\n" + markdown(line) + "\n")
        .collect(joining())
        .replace("```\n\n```text\n", "");
  }

  private static String markdown(String help) {
    String text =
        CODE.matcher(help)
            .replaceAll(found -> Matcher.quoteReplacement("`" + unquoted(found.group()) + "`"));
    return PAGE.matcher(text).replaceAll("[$0](../$1)");
  }

  private static String unquoted(String code) {
    return code.replaceAll("^[`']|[`']$", "");
  }
}
