package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.cli.Golden;
import dev.dedalus.cli.Main;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow-docs")
@Timeout(300)
class NeovimIT {
  @Test
  void positionsAreRightAfterNonAsciiText(@TempDir Path temporary) throws Exception {
    CliProcess.assumeInstalled("nvim");
    Path file =
        Files.writeString(
            temporary.resolve("my program.ded"),
"""
program hello;
request greet(name: string) -> greeting;
reply greeting(text: string);
service s {
  greeting{text: concat("Grüße 😀 你好, ", name)} :~ greet{nmae}.
}
""");
    List<String> server = new ArrayList<>(CliProcess.java());
    server.addAll(
        List.of("-cp", System.getProperty("java.class.path"), Main.class.getName(), "lsp"));
    try (CliProcess editor =
        CliProcess.startOtherBuild(
            temporary,
            List.of(
                "env",
                "HOME=" + temporary,
                "SERVER_COMMAND=" + Files.write(temporary.resolve("command"), server),
                "sh",
                "-c",
                "exec nvim \"$@\" </dev/null",
                "-",
                "--headless",
                "--clean",
                "-n",
                file.toString(),
                "-S",
                Golden.FOLDER.resolve("lsp/client.lua").toAbsolutePath().toString(),
                "-c",
                "qa!"))) {
      assertEquals(0, editor.status());
      assertEquals(
"""
underlined: nmae
hover: request greet(name: string) -> greeting;
definition: line 2
completion: name
corrected: true
""",
          editor.out(),
          editor.errors());
    }
  }
}
