# Changes that `kubeproof tool mutants --generate` does not draw: nobody can notice them, for the reason given.

- in: reference/store/messages/codec_encode.cc
  replace: out.Reserve(64);
  because: it saves an answer's header a second small allocation, and changes no byte of it
- in: reference/containers/runtime/spawn.cc
  replace: posix_spawnattr_setsigmask(&attributes, &none);
  because: with glibc, attributes that were just made block no signal either; POSIX does not promise it
- in: reference/containers/images/tar.cc
  replace: if (text->size() <= 100) continue;
  with: if (text->size() < 100) continue;
  because: a name of exactly 100 characters is read alike from its own field and from an entry of its own
- in: reference/store/services/range_stream.cc
  replace: if (stream_->BufferedBytes() >= kFullBytes) return retry_.Start(kFullRetry, [this] { SendPieces(); });
  with: if (stream_->BufferedBytes() > kFullBytes) return retry_.Start(kFullRetry, [this] { SendPieces(); });
  because: a slow client has one piece more waiting where what waits is 1 MiB to the byte
- in: reference/store/state/auth_tokens.cc
  replace: if (now < next_sweep_) return;
  with: if (now <= next_sweep_) return;
  because: tokens that are over are refused in any case; they are swept out a nanosecond later
- in: reference/apiserver/kinds/core/service.cc
  replace: for (size_t i = 0; i < ingress.size() && object["spec"]["type"] == Value("LoadBalancer"); ++i) {
  with: for (size_t i = 0; i <= ingress.size() && object["spec"]["type"] == Value("LoadBalancer"); ++i) {
  because: the item behind the last is null, has no address, and is passed over
- in: reference/api/codecs/yaml_print.cc
  replace: if (width > 1) code &= 0xffU >> (width + 1);
  with: if (width > 1) code &= 0xffU >> (width);
  because: in UTF-8 the bit after those that tell the length is 0
- in: reference/apiserver/rest/update.cc
  replace: if (causes.empty()) return causes;
  because: it saves a look at the object as it was, of which only equal mistakes would be taken out
- in: reference/apiserver/storage/watch_stream.cc
  replace: request_.initial.clear();
  because: it gives the memory of objects back that were all sent
- in: reference/apiserver/apply/typed_fields.cc
  replace: if (old.size() != now.size() || now.size() > kShortList) return false;
  with: if (old.size() != now.size()) return false;
  because: long lists are compared by the names of their items, which finds the same and is faster for them
- in: reference/scheduler/cycle.cc
  replace: 'if (nodes.size() == 1) return nodes[0]->name;'
  because: of one node the score does not matter; it saves working it out
- in: reference/scheduler/cluster_state.cc
  replace: if (term.further_namespaces.selects_nothing()) return names;
  because: it saves asking each namespace where none can be selected
- in: reference/scheduler/taint_toleration.cc
  replace: if (!node.discourages) return 0;
  because: it saves counting taints where there are none of that kind
- in: reference/proxy/proxy.cc
  replace: if (node.is_null() || Described(node_, node) == node_) return;
  with: if (node.is_null()) return;
  because: it saves working out the same rules anew whenever a node tells that it is alive
- in: reference/proxy/rule_book.cc
  replace: if (own == Rules()) rules_.erase(service);
  because: it gives the memory of Services back that are gone
- in: reference/addons/dns/decode.cc
  replace: for (int i = 0; i < questions && reader.status().ok(); ++i) {
  with: for (int i = 0; i < questions; ++i) {
  because: after the first mistake nothing more is read; the loop ends later
- in: reference/addons/dns/decode.cc
  replace: for (int i = 0; i < count && reader.status().ok(); ++i) {
  with: for (int i = 0; i < count; ++i) {
  because: after the first mistake nothing more is read; the loop ends later
- in: reference/addons/dns/encode.cc
  replace: if (known_.size() < kMostKnownNames && out_.size() <= kFarthestPointer) known_.emplace_back(rest, out_.size());
  with: if (out_.size() <= kFarthestPointer) known_.emplace_back(rest, out_.size());
  because: it bounds the time that a message of many names takes, and they are read alike
- in: reference/store/state/mvcc_range.h
  replace: 'if (history.back()->mod_revision <= revision) return history.back()->tombstone() ? nullptr : &history.back();'
  because: it saves searching the versions of a key where the newest one is asked for
- in: reference/store/messages/codec_decode.cc
  replace: if (RangeRequest range; ReadQuickly(bytes, range)) return range;
  because: it saves making a message object, and reads the same
- in: reference/store/messages/codec_decode.cc
  replace: if (PutRequest put; ReadQuickly(bytes, put)) return put;
  because: it saves making a message object, and reads the same
- in: reference/containers/kernel/pod_protocol.cc
  replace: if (read_ == buffer_.size() || read_ > (1U << 20)) {
  with: if (read_ == buffer_.size()) {
  because: it only says how long bytes that were read are kept
- in: reference/containers/network/node_network.cc
  replace: for (int tries = 0; tries < 253; ++tries) {
  with: for (int tries = 0; tries <= 253; ++tries) {
  because: after one round each address was looked at, and one more look finds the same
- in: reference/scheduler/scheduler.cc
  replace: if (posted_) return;
  because: it saves looking for pods several times where once is enough
- in: reference/containers/seccomp/seccomp_profile.cc
  replace: if (error == 0) error = seccomp_attr_set(filter, SCMP_FLTATR_CTL_OPTIMIZE, 2);
  because: the filter decides alike, only slower
- in: reference/kubelet/simulated/sim_runtime.cc
  replace: for (int tries = 0; tries < 253; ++tries) {
  with: for (int tries = 0; tries <= 253; ++tries) {
  because: after one round each address was looked at, and one more look finds the same
