#include "reports/literal_text.h"

#include <gtest/gtest.h>

#include "reports/replay_command.h"

namespace kp::reports {
namespace {

TEST(Printable, SpellsOutControlCharactersAndKeepsOtherText) {
  EXPECT_EQ(Printable("a\n::error::\x1b[31m\r\xc2\x9b\tä§"), "a\\n::error::\\x1b[31m\\x0d\\x9b\tä§");
  EXPECT_EQ(PrintableLines("a\x07\nb"), "a\\x07\nb");
  EXPECT_EQ(PrintableProse("a\n\n  b\n"), "a b");
}

TEST(MarkdownText, EscapesOnlyWhatWouldBeMarkup) {
  EXPECT_EQ(MarkdownText("<b>*a* _b_ `c` ![d](e) &lt; \\*\n# f"),
            "&lt;b>\\*a\\* \\_b\\_ \\`c\\` ![d]\\(e) \\&lt; \\\\\\* # f");
  EXPECT_EQ(MarkdownText("items[0].up_time >= 1 && f(x)"), "items[0].up_time >= 1 && f(x)");
}

TEST(MarkdownCode, HasALongerFenceThanItsText) {
  EXPECT_EQ(MarkdownCode("a"), "`a`");
  EXPECT_EQ(MarkdownCode("a``b\n"), "``` a``b\\n ```");
}

TEST(ShellWord, QuotesOnlyWhatAShellWouldInterpret) {
  EXPECT_EQ(ShellLine({"--out=runs/a-1", "", "it's $x"}), "--out=runs/a-1 '' 'it'\\''s $x'");
  EXPECT_EQ(ShellWord("a\nb\\"), "\"$(printf %b 'a\\0012b\\0134')\"");
}

TEST(ReplayCommand, ReplacesSeedsAndOutputButNotInAnotherProgramsArguments) {
  EXPECT_EQ(ReplayCommand({"upgrade", "--seeds", "9", "--out=a", "b c", "--", "test", "--seed"}, 4),
            "kubeproof upgrade 'b c' --seed 4 -- test --seed");
}

}  // namespace
}  // namespace kp::reports
