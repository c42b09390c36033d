-- Prints what Neovim makes of the language server's answers for the open file.
local client = vim.lsp.start_client({ cmd = vim.fn.readfile(vim.env.SERVER_COMMAND) })
vim.lsp.buf_attach_client(0, client)

local function ask(method)
  return vim.lsp.buf_request_sync(0, method, vim.lsp.util.make_position_params(), 120000)[client].result
end

vim.wait(120000, function() return #vim.diagnostic.get(0) > 0 end)
local found = vim.diagnostic.get(0)[1]
local line = vim.fn.getline(found.lnum + 1)
io.write("underlined: ", line:sub(found.col + 1, found.end_col), "\n")

vim.fn.cursor(found.lnum + 1, line:find("greet{"))
io.write("hover: ", ask("textDocument/hover").contents.value:match("\n(.*)\n"), "\n")
io.write("definition: line ", ask("textDocument/definition")[1].range.start.line + 1, "\n")
vim.fn.cursor(found.lnum + 1, found.col + 1)
io.write("completion: ", ask("textDocument/completion")[1].label, "\n")

vim.fn.setline(found.lnum + 1, (line:gsub("nmae", "name")))
io.write("corrected: ", tostring(vim.wait(120000, function() return #vim.diagnostic.get(0) == 0 end)), "\n")
