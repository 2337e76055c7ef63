// How an asynchronous call reports: a Completion is called exactly once, on the loop's thread, and
// never from inside the call that took it.
//
// An actor that hands out completions wraps them in its Alive, so that one which arrives after the
// actor's end is dropped:
//
//   client_.Get(ref, alive_.Wrap([this](Result<Value> pod) { OnPod(std::move(pod)); }));
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <utility>

namespace kp {

template <typename T>
using Completion = std::function<void(T)>;

class Alive {
 public:
  // For code that calls out and may be destroyed meanwhile: `auto watch = alive_.Watch(); call(); if (!watch) return;`
  //
  // It holds the address of a counter that is never freed, and the value that the counter has during this life. That is
  // one trivially copyable word, so a wrapped `[this]` fits into a std::function without an allocation.
  class Watcher {
   public:
    explicit operator bool() const { return *counter() == static_cast<uint16_t>(bits_); }

   private:
    friend class Alive;

    explicit Watcher(const uint16_t* counter) : bits_(reinterpret_cast<uintptr_t>(counter) << 16 | *counter) {}
    uint16_t* counter() const { return reinterpret_cast<uint16_t*>(bits_ >> 16); }  // NOLINT(performance-no-int-to-ptr)

    uint64_t bits_;
  };

  Alive();
  ~Alive();
  Alive(const Alive&) = delete;
  Alive& operator=(const Alive&) = delete;

  template <typename F>
  auto Wrap(F callback) const {
    return [life = life_, callback = std::move(callback)](auto&&... args) mutable {
      if (life) callback(std::forward<decltype(args)>(args)...);
    };
  }

  Watcher Watch() const { return life_; }

  // Drops every callback wrapped so far; later ones work.
  void Reset();

 private:
  Watcher life_;
};

}  // namespace kp
