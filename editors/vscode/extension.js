"use strict";
const { workspace } = require("vscode");
const { LanguageClient } = require("vscode-languageclient/node");

let client;

exports.activate = () => {
  const server = { command: workspace.getConfiguration("dedalus").get("command"), args: ["lsp"] };
  // The server ignores YAML files that contain no DedalusProtocol.
  const documentSelector = [{ language: "dedalus" }, { language: "yaml", scheme: "file" }];
  client = new LanguageClient("dedalus", "Dedalus", server, { documentSelector });
  return client.start();
};

exports.deactivate = () => client?.stop();
