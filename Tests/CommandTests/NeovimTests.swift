import Glibc
import TestSupport
import Testing

/// The language server in Neovim, set up as Documentation/editors.md says.
struct NeovimTests {
  private static let editor = "/usr/bin/nvim"
  private static let isInstalled = access(editor, X_OK) == 0

  /// The steps of a user in the editor, as a script that prints what the editor shows.
  private static let session = """
    local function say(text) io.stdout:write("seen: " .. text .. "\\n") end
    local function press(keys)
      vim.api.nvim_feedkeys(vim.api.nvim_replace_termcodes(keys, true, false, true), "t", false)
    end
    local function await(what, holds)
      for _ = 1, 3000 do
        if holds() then return end
        coroutine.yield()
      end
      say("no " .. what)
      vim.cmd("cquit")
    end
    local function finding()
      return vim.diagnostic.get(0, { lnum = vim.fn.line(".") - 1 })[1]
    end
    vim.ui.select = function(items, options, choose)
      say("offered: " .. options.format_item(items[1]))
      choose(items[1], 1)
    end
    local play = coroutine.wrap(function()
      vim.fn.search("token:")
      press("cwtokne<Esc>")
      await("finding", finding)
      say("found: " .. finding().message)
      vim.lsp.buf.code_action()
      await("repair", function() return not finding() end)
      vim.lsp.buf.hover()
      await("hover", function() return #vim.api.nvim_list_wins() == 2 end)
      local window = vim.api.nvim_list_wins()[2]
      local text = vim.api.nvim_buf_get_lines(vim.api.nvim_win_get_buf(window), 0, -1, true)
      say("told: " .. table.concat(text, " "))
      press("otoken_w<C-x><C-o>")
      await("completion", function() return vim.fn.getline("."):find("warning: $") end)
      press("60<Esc>:wq<CR>")
      coroutine.yield()
    end)
    vim.fn.timer_start(20, function() pcall(play) end, { ["repeat"] = 4000 })
    """

  /// The settings for Neovim in Documentation/editors.md.
  private static var settings: String {
    get throws {
      let page = try Repository.text("Documentation/editors.md")
      return try #require(page.firstMatch(of: /```lua\n((?s).*?)```/)).1.description
    }
  }

  @Test(.enabled(if: isInstalled, "neovim is not installed"))
  func `an edit is accompanied from the first letter to the file`() throws {
    let bench = try CommandBench()
    let settings = try bench.folder.write("init.lua", try Self.settings)
    let session = try bench.folder.write("session.lua", Self.session)
    let command = "\(Self.editor) --headless -n -i NONE -u \(settings) -S \(session)"
    let environment = try bench.environmentWithProgram.merging(["VISUAL": command]) { $1 }
    let run = try bench.run("edit", "--yes", environment: environment)
    #expect(run.status == 0, "\(run)")
    let seen = run.output.split(separator: "\n").filter { $0.hasPrefix("seen: ") }
    #expect(seen.count == 3, "\(run)")
    #expect(seen.first?.hasPrefix("seen: found: ") == true && run.output.contains("tokne"))
    #expect(run.output.contains("seen: offered: rename the key to \"token\""))
    #expect(run.output.contains("in effect:   3000 ms"))
    let text = CommandBench.content("    token: 3000\n", "    token: 3000\n    token_warning: 60\n")
    #expect(try bench.text() == text.replacing("config_version: 7", with: "config_version: 8"))
  }
}
