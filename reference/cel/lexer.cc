#include "reference/cel/lexer.h"

#include <array>
#include <cctype>
#include <charconv>
#include <cmath>
#include <cstdlib>
#include <limits>
#include <optional>

#include "reference/api/codecs/utf8.h"
#include "reference/cel/source.h"

namespace kp::cel {
namespace {

bool IsDigit(char c) { return c >= '0' && c <= '9'; }
bool IsHexDigit(char c) { return std::isxdigit(static_cast<unsigned char>(c)) != 0; }
bool StartsName(char c) { return std::isalpha(static_cast<unsigned char>(c)) != 0 || c == '_'; }

class Lexer {
 public:
  explicit Lexer(std::string_view source) : source_(source) {}

  Result<std::vector<Token>> Run() {
    std::vector<Token> tokens;
    while (true) {
      SkipBlanks();
      Token token{.at = at_};
      if (at_ == source_.size()) {
        tokens.push_back(std::move(token));
        return tokens;
      }
      if (!Read(token)) return Status(Code::kInvalidArgument, ErrorAt(source_, token.at, "Syntax error: " + problem_));
      tokens.push_back(std::move(token));
    }
  }

 private:
  char Peek(size_t ahead = 0) const { return at_ + ahead < source_.size() ? source_[at_ + ahead] : '\0'; }

  void SkipBlanks() {
    while (at_ < source_.size()) {
      if (source_.substr(at_).starts_with("//")) {
        at_ = std::min(source_.find('\n', at_), source_.size());
      } else if (std::string_view(" \t\r\n\f").find(source_[at_]) != std::string_view::npos) {
        ++at_;
      } else {
        return;
      }
    }
  }

  bool Fail(std::string problem) {
    problem_ = std::move(problem);
    return false;
  }

  bool Read(Token& token) {
    if (IsDigit(Peek()) || (Peek() == '.' && IsDigit(Peek(1)))) return ReadNumber(token);
    if (const std::optional<size_t> prefix = PrefixOfText()) return ReadText(token, *prefix);
    if (StartsName(Peek())) {
      token.kind = Token::Kind::kName;
      while (StartsName(Peek()) || IsDigit(Peek())) token.text += source_[at_++];
      return true;
    }
    if (Peek() == '`') return ReadQuotedName(token);
    return ReadSymbol(token);
  }

  bool ReadQuotedName(Token& token) {
    const size_t end = source_.find('`', at_ + 1);
    if (end == std::string_view::npos) return Fail("a quoted name does not end");
    token.kind = Token::Kind::kQuotedName;
    token.text = source_.substr(at_ + 1, end - at_ - 1);
    at_ = end + 1;
    return true;
  }

  bool ReadSymbol(Token& token) {
    constexpr std::array<std::string_view, 27> kSymbols = {"==", "!=", "<=", ">=", "&&", "||", "<", ">", "+",
                                                           "-",  "*",  "/",  "%",  "!",  "?",  ":", ".", ",",
                                                           "(",  ")",  "[",  "]",  "{",  "}",  "",  "",  ""};
    for (const std::string_view symbol : kSymbols) {
      if (symbol.empty() || !source_.substr(at_).starts_with(symbol)) continue;
      token.kind = Token::Kind::kSymbol;
      token.text = symbol;
      at_ += symbol.size();
      return true;
    }
    return Fail("token recognition error at: '" + std::string(source_.substr(at_, 1)) + "'");
  }

  bool ReadNumber(Token& token) {
    token.kind = Token::Kind::kLiteral;
    const size_t start = at_;
    const bool is_hex = Peek() == '0' && (Peek(1) == 'x' || Peek(1) == 'X') && IsHexDigit(Peek(2));
    if (is_hex) at_ += 2;
    while (is_hex ? IsHexDigit(Peek()) : IsDigit(Peek())) ++at_;
    bool is_double = false;
    if (!is_hex && Peek() == '.' && IsDigit(Peek(1))) {
      is_double = true;
      for (++at_; IsDigit(Peek());) ++at_;
    }
    const size_t sign = Peek(1) == '+' || Peek(1) == '-' ? 1 : 0;
    if (!is_hex && (Peek() == 'e' || Peek() == 'E') && IsDigit(Peek(1 + sign))) {
      is_double = true;
      for (at_ += 1 + sign; IsDigit(Peek());) ++at_;
    }
    const std::string_view text = source_.substr(start, at_ - start);
    if (is_double) {
      // Too small ones are 0.
      const double number = std::strtod(std::string(text).c_str(), nullptr);
      if (!std::isfinite(number)) return Fail("invalid double literal");
      token.literal = Value::Double(number);
      return true;
    }
    return ReadInteger(token, is_hex ? text.substr(2) : text, is_hex ? 16 : 10);
  }

  bool ReadInteger(Token& token, std::string_view digits, int base) {
    uint64_t number = 0;
    const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), number, base);
    const bool is_unsigned = Peek() == 'u' || Peek() == 'U';
    if (is_unsigned) ++at_;
    // One more than an int holds is fine behind a minus; see Parser.
    constexpr uint64_t kMost = uint64_t{1} << 63;
    if (read.ec != std::errc() || (!is_unsigned && number > kMost)) {
      return Fail(is_unsigned ? "invalid uint literal" : "invalid int literal");
    }
    token.literal = is_unsigned ? Value::Uint(number) : Value::Int(static_cast<int64_t>(number));
    token.text = !is_unsigned && number == kMost ? "-" : "";
    return true;
  }

  // How many letters stand before the quote of a text, if one begins here.
  std::optional<size_t> PrefixOfText() const {
    const auto is_quote = [](char c) { return c == '"' || c == '\''; };
    const auto is_prefix = [](char c) { return std::string_view("rRbB").find(c) != std::string_view::npos; };
    size_t letters = 0;
    while (letters < 2 && Peek(letters) != '\0' && is_prefix(Peek(letters))) ++letters;
    return is_quote(Peek(letters)) ? std::optional(letters) : std::nullopt;
  }

  bool ReadText(Token& token, size_t prefix) {
    bool is_raw = false;
    bool is_bytes = false;
    for (; prefix > 0; --prefix, ++at_) (Peek() == 'r' || Peek() == 'R' ? is_raw : is_bytes) = true;
    const std::string one(1, Peek());
    const bool is_long = source_.substr(at_).starts_with(one + one + one);
    const std::string quote = is_long ? one + one + one : one;
    at_ += quote.size();
    std::string text;
    while (!source_.substr(at_).starts_with(quote)) {
      if (at_ >= source_.size() || (!is_long && (Peek() == '\n' || Peek() == '\r'))) {
        return Fail("a text does not end");
      }
      if (Peek() == '\\' && !is_raw) {
        if (!ReadEscape(text, is_bytes)) return false;
      } else {
        // In a raw text, a backslash keeps a quote from ending it.
        if (Peek() == '\\' && at_ + 1 < source_.size() && !is_long) text += source_[at_++];
        text += source_[at_++];
      }
    }
    at_ += quote.size();
    token.kind = Token::Kind::kLiteral;
    token.literal = is_bytes ? Value::Bytes(text) : Value::String(text);
    return true;
  }

  bool ReadEscape(std::string& text, bool is_bytes) {
    if (at_ + 1 == source_.size()) return Fail("a text does not end");
    const char letter = Peek(1);
    at_ += 2;
    constexpr std::string_view kLetters = "abfnrtv\\?\"'`";
    constexpr std::string_view kMeanings = "\a\b\f\n\r\t\v\\?\"'`";
    if (const size_t place = kLetters.find(letter); letter != '\0' && place != std::string_view::npos) {
      text += kMeanings[place];
      return true;
    }
    const bool is_octal = letter >= '0' && letter <= '3';
    size_t digits = 0;
    if (is_octal) {
      --at_;
      digits = 3;
    } else if (letter == 'x' || letter == 'X') {
      digits = 2;
    } else if (!is_bytes && (letter == 'u' || letter == 'U')) {
      digits = letter == 'u' ? 4 : 8;
    }
    uint32_t code = 0;
    const std::string_view number = source_.substr(at_, digits);
    const auto read = std::from_chars(number.data(), number.data() + number.size(), code, is_octal ? 8 : 16);
    if (digits == 0 || number.size() < digits || read.ptr != number.data() + digits) return Fail("invalid escape");
    at_ += digits;
    constexpr uint32_t kLast = 0x10ffff;
    const bool is_half = code >= 0xd800 && code < 0xe000;
    if (!is_bytes && (code > kLast || is_half)) return Fail("invalid unicode code point");
    if (is_bytes) {
      text += static_cast<char>(code);
    } else {
      api::AppendUtf8(text, code);
    }
    return true;
  }

  const std::string_view source_;
  size_t at_ = 0;
  std::string problem_;
};

}  // namespace

Result<std::vector<Token>> Tokenize(std::string_view source) { return Lexer(source).Run(); }

}  // namespace kp::cel
