#!/usr/bin/env python3
"""Which files batches.py compiles together, and which it keeps apart."""

import os
import tempfile
import unittest

import batches


def source(*lines, private=(), space="kp::a"):
    return "\n".join([*lines, f"namespace {space} {{", "namespace {", *private, "}  // namespace",
                      f"}}  // namespace {space}", ""])


class Batches(unittest.TestCase):
    def together(self, renames=False, **files):
        """The groups of those that are sources, by their names without an ending."""
        with tempfile.TemporaryDirectory() as folder:
            for name, text in files.items():
                with open(os.path.join(folder, f"{name[:-2]}.h" if name.endswith("_h") else f"{name}.cc"), "w",
                          encoding="utf-8") as file:
                    file.write(text)
            sources = [name + ".cc" for name in files if not name.endswith("_h")]
            batches.header.cache_clear()
            groups = batches.batches(folder, sources, renames=renames)
            self.texts = [group.source(folder) for group in groups]
            return [[name[:-3] for name in group.files] for group in groups]

    def test_files_that_share_no_name_are_compiled_together(self):
        self.assertEqual(self.together(one=source(private=["int First() {"]), two=source(private=["int Second() {"])),
                         [["one", "two"]])

    def test_a_private_name_that_another_file_uses_keeps_them_apart(self):
        self.assertEqual(self.together(one=source(private=["int First() {"]), two=source(private=["int x = First();"])),
                         [["one"], ["two"]])

    def test_a_private_name_matters_only_in_its_namespace_and_in_those_inside_it(self):
        one = source(private=["int First() {"])
        for space, groups in (("kp::b", [["one", "two"]]), ("kp::a::inner", [["one"], ["two"]])):
            self.assertEqual(self.together(one=one, two=source(private=["int x = First();"], space=space)), groups)

    def test_a_macro_matters_in_every_namespace(self):
        one, two = source(private=["#define FIRST 1"]), source(private=["int x = FIRST;"], space="kp::b")
        self.assertEqual(self.together(one=one, two=two), [["one"], ["two"]])

    def test_raw_strings_and_template_arguments_declare_nothing(self):
        text = source(private=['const char* kText = R"(', "apiVersion: v1", ')";', "std::function<void(int)> Make() {"])
        self.assertEqual(sorted(batches.private_names(text)), ["Make", "kText"])

    def test_a_macro_gives_each_file_its_own_name_after_all_headers(self):
        one, two = (source(f"#include <{name}>", private=["int First() {"]) for name in ("map", "set"))
        self.assertEqual(self.together(True, one=one, two=two), [["one", "two"]])
        self.assertEqual(self.texts[0].splitlines()[:5],
                         ["#include <map>", "#include <set>", "#define First First_in_one", '#include "one.cc"',
                          "#undef First"])

    def test_a_name_that_also_means_something_else_in_its_file_is_not_renamed(self):
        for use in ("int x = api::First();", "int x = y.First();", "TEST_F(First, Works) {"):
            files = {name: source(private=["int First() {", use]) for name in ("one", "two")}
            self.assertEqual(self.together(True, **files), [["one"], ["two"]], use)

    def test_the_libraries_that_one_needs_follow_from_its_includes(self):
        lines = list(batches.Libraries(batches.ROOT).describe("reference/cel"))
        self.assertIn("set(kp_reference_cel_DEPENDS reference/api reference/base)", lines)

    def test_so_does_one_that_a_header_of_another_file_declares(self):
        outer = '#include "inner.h"\n'
        inner = "namespace kp::a {\nResult<int> First(int x,\n                  int y);\n}  // namespace kp::a\n"
        one, two = source(private=["int First() {"]), source('#include "outer.h"')
        for files in ({"one": one, "two": two}, {"two": two, "one": one}):
            with self.subTest(order=list(files)):
                self.assertEqual(self.together(outer_h=outer, inner_h=inner, **files), [[name] for name in files])

    def test_names_of_other_namespaces_do_not(self):
        header = "namespace kp::b {\nint First();\n}  // namespace kp::b\n"
        self.assertEqual(self.together(other_h=header, one=source(private=["int First() {"]),
                                       two=source('#include "other.h"')), [["one", "two"]])

    def test_a_file_that_knows_the_header_may_overload_its_functions(self):
        header = "namespace kp::a {\nint First();\n}  // namespace kp::a\n"
        self.assertEqual(self.together(known_h=header, one=source('#include "known.h"', private=["int First(int x) {"]),
                                       two=source('#include "known.h"')), [["one", "two"]])


if __name__ == "__main__":
    unittest.main()
