- name: forms-items-have-kinds
  breaks: each item of a list has apiVersion and kind
  by: [api/forms/items-of-lists-leave-the-kind-to-the-list]
  in: reference/apiserver/rest/encode.cc
  function: std::string ListItem(
  replace: "kind.list ? api::TypeMeta::kLeftOut : api::TypeMeta::kWritten"
  with: "api::TypeMeta::kWritten"
- name: forms-empty-fields-are-left-out
  breaks: JSON lacks the fields that nobody set
  by: [api/forms/what-nobody-set-is-written-empty]
  in: reference/api/codecs/typed_json.cc
  function: void AppendFields
  replace: if (!next->absent.empty())
  with: if (false)
- name: forms-empty-fields-are-stored
  breaks: fields without content that a client sends back are a change
  by: [api/forms/sending-back-what-was-read-changes-nothing]
  in: reference/api/canonicalize.cc
  replace: if (canonical && SaysNothing(field, *canonical)) return std::nullopt;
- name: forms-protobuf-without-maps
  breaks: maps are missing in protobuf
  by: [api/forms/protobuf-says-the-same-as-json]
  in: reference/api/codecs/protobuf_encoder.cc
  function: void WriteMap
  insert: return;
- name: forms-watch-without-lengths
  breaks: the events of a watch in protobuf follow each other without their lengths
  by: [api/forms/watches-come-in-protobuf]
  in: reference/apiserver/rest/encode.cc
  function: std::string FrameEvent
  insert: if (syntax == Syntax::kProtobuf) return event;
- name: forms-errors-in-json-only
  breaks: errors are JSON, whatever the client accepts
  by: [api/forms/errors-come-in-protobuf]
  in: reference/apiserver/rest/call.cc
  replace: Negotiate(request, Answer::kStatus).value_or(MediaForm{})
  with: MediaForm{}
- name: forms-metadata-with-the-whole-object
  breaks: clients that ask for the metadata of an object in protobuf get the object
  by: [api/forms/metadata-comes-in-protobuf]
  in: reference/apiserver/rest/media.cc
  function: std::optional<MediaForm> FormOf
  replace: form.shape = Shape::kMetadata;
  with: if (encoding.syntax != Syntax::kProtobuf) form.shape = Shape::kMetadata;
- name: forms-metadata-by-any-name
  breaks: the metadata of an object are also given to who asks for those of a list
  by: [api/forms/metadata-are-asked-for-by-their-name]
  in: reference/apiserver/rest/call.cc
  function: api::ApiStatus MisnamedMetadata(
  insert: return {};
- name: forms-qualities-ignored
  breaks: the first accepted type is taken, whatever the qualities say
  by: [api/forms/the-best-accepted-type-is-taken]
  in: reference/apiserver/rest/media.cc
  function: bool Before
  replace: if (a.quality > b.quality) return true;
