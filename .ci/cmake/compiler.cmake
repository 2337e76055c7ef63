# The flags of the compiler and the linker, and the compiler cache.
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
set(CMAKE_LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})

add_compile_options(-Wall -Wextra -Wno-missing-field-initializers)
# Warnings are errors only with GCC 16. Other compilers warn about other things, which must not stop a user's build.
if("${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}" MATCHES "^GNU 16\\.")
  add_compile_options(-Werror)
endif()
set(KP_X86_64 OFF)
if(CMAKE_SYSTEM_PROCESSOR MATCHES "^(x86_64|amd64|AMD64)$")
  set(KP_X86_64 ON)
  add_compile_options(-march=x86-64-v2)
endif()
# A seed gives the same simulation on every processor: char has a sign, and no multiplication is fused with an addition.
add_compile_options(-fsigned-char -ffp-contract=off)
# The Python extension module is linked from the same objects as the program.
add_compile_options(-fPIC -fno-semantic-interposition)
if(KP_X86_64)
  add_compile_options(-fno-plt)
else()
  # The static C library of ARM64 can reach only 4,096 entries of the GOT. Exported symbols would need more than that,
  # and so would -fno-plt.
  add_compile_options(-fvisibility=hidden -fvisibility-inlines-hidden)
endif()
# libstdc++ would add its assertions only to the libraries that are not optimized, and the linker would mix both forms of
# its functions. Boost.Process also fails one of them for an empty argument.
add_compile_definitions(_GLIBCXX_NO_ASSERTIONS)
add_compile_options(-fno-omit-frame-pointer)  # for `perf record -g`
# A libstdc++ that was built for a C library before 2.34 refers to these functions weakly. A static link would leave
# them out, and their calls would jump to address 0.
set(KP_STATIC_LINK cond_broadcast cond_destroy cond_signal cond_wait create detach getspecific join key_create
    key_delete mutex_lock mutex_unlock once rwlock_rdlock rwlock_unlock rwlock_wrlock setspecific)
list(TRANSFORM KP_STATIC_LINK PREPEND LINKER:--undefined=pthread_)
list(APPEND KP_STATIC_LINK LINKER:--undefined=sched_yield -static)
set(woven ${CMAKE_BINARY_DIR}/generated/woven)
if(KP_MUTANTS)
  include_directories(${woven})  # first: a header that has mutants comes from there for everybody
else()
  add_compile_definitions(KP_NO_MUTANTS)
endif()
include_directories(${CMAKE_SOURCE_DIR} ${CMAKE_BINARY_DIR}/generated)
# The flags of the speeds that kp_optimize explains. GCC needs as long for -O0 as for -Og, because it then emits every
# small function of the standard library.
set(KP_LIGHT -O1)
set(KP_COLD -Og)
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  # Most of the optimizer's time goes into copies of the standard library that it has inlined.
  set(KP_LIGHT -O1 "SHELL:-mllvm -inline-threshold=25" "SHELL:-mllvm -inlinehint-threshold=50")
  set(KP_COLD -O0)
  add_compile_options(-Wno-deprecated-declarations)  # rapidcheck uses std::aligned_storage
else()
  # The optimizer reports these wrongly for inlined std::string code. The sanitizers look for the same faults.
  add_compile_options(-Wno-stringop-overread -Wno-stringop-overflow -Wno-array-bounds -Wno-restrict
                      -Wno-maybe-uninitialized -Wno-free-nonheap-object -Wno-dangling-pointer)
  add_compile_options(-Wno-dangling-reference)  # it suspects every reference that a temporary view of an object returns
  add_compile_options(--param=ggc-min-expand=200 --param=ggc-min-heapsize=500000)  # collects garbage less often
  # These are as with -O2, so that all speeds accept one precompiled header.
  if(KP_X86_64)
    add_compile_options(-munroll-only-small-loops -mvzeroupper)
  elseif(CMAKE_SYSTEM_PROCESSOR STREQUAL aarch64)
    add_compile_options(-mearly-ra=all)
  endif()
  if(KP_SPEEDS)
    # These passes take a quarter of the time of -O2, and do next to nothing for code that consists of small functions.
    add_compile_options(-fno-tree-vectorize -fno-tree-pre -fno-tree-tail-merge -fno-gcse -fno-code-hoisting
                        -fno-crossjumping -fno-schedule-insns2 -fno-ipa-cp -fno-ipa-sra -fno-ipa-icf)
  endif()
endif()
if(KP_SANITIZE)
  # Without the checks at each use of a pointer, which take as long to compile as all the others.
  add_compile_options(-fsanitize=${KP_SANITIZE} -fno-sanitize=null,alignment,vptr,object-size -fno-sanitize-recover=all)
  add_link_options(-fsanitize=${KP_SANITIZE})
  add_compile_definitions(KP_SANITIZED)
endif()

if(KP_FUZZ)
  add_compile_options(-fsanitize=fuzzer-no-link)
  list(APPEND KP_COLD -g0 -fno-sanitize=all)
endif()

# Clones share what was compiled: no object tells where its sources were.
add_compile_options(-fmacro-prefix-map=${CMAKE_SOURCE_DIR}/=)
find_program(KP_CCACHE ccache)
# Huge pages and a larger thread cache of malloc save a tenth of the compiler's time.
set(launcher env GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864:glibc.malloc.tcache_count=4096)
if(KP_CCACHE)
  # The depend mode saves a run of the preprocessor, whose output would contain the path of the clone.
  list(APPEND launcher CCACHE_BASEDIR=${CMAKE_SOURCE_DIR} CCACHE_DEPEND=1)
  if(KP_PCH)
    # Without the first two, ccache does not keep what a precompiled header touches, and without the others not what is
    # compiled right after CMake wrote it.
    list(APPEND launcher CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime)
    list(APPEND launcher CCACHE_PCH_EXTSUM=1)  # see kp_precompile
    add_compile_options(-fpch-preprocess)
  endif()
  list(APPEND launcher ${KP_CCACHE})
endif()
if(NOT CMAKE_CXX_COMPILER_LAUNCHER)
  set(CMAKE_CXX_COMPILER_LAUNCHER ${launcher})
endif()
find_program(KP_MOLD mold)
if(KP_MOLD AND NOT CMAKE_CROSSCOMPILING)
  add_link_options(-fuse-ld=mold)
  add_link_options("LINKER:-z,keep-text-section-prefix")  # hot code lies together, and so does that of the start
  # The linker keeps the first copy of each template. Those of the libraries are optimized, and those of tests are not.
  string(REGEX REPLACE "<OBJECTS>(.*)" "\\1 <OBJECTS>" CMAKE_CXX_LINK_EXECUTABLE "${CMAKE_CXX_LINK_EXECUTABLE}")
endif()
if((KP_BATCHES OR KP_MUTANTS) AND CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  add_compile_options(-Wno-subobject-linkage)  # it takes what is compiled by another name for headers
endif()
