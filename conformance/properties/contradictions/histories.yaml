# Contradictions that the histories have met. conformance/trials/contradictions.h explains the keys.

- name: list-of-one-name-with-a-limit-is-not-exact
  model: histories/lists/pages-are-one-snapshot
  target: "1.29-"
  seen: "1.37.3"
  page: reference/using-api/api-concepts/#semantics-for-get-and-list
  documented: >-
    A list with a limit, a resourceVersion other than 0 and no resourceVersionMatch returns the data at exactly that version. The table
    makes no exception for selectors.
  observed: >-
    Create a ConfigMap named a at version V, and change it. GET configmaps?limit=5&resourceVersion=V returns the old data and the version V.
    With &fieldSelector=metadata.name%3Da added, it returns the new data and a newer version. With &resourceVersionMatch=Exact added as well,
    it returns the old data again.
  proposal: >-
    Add a note to the table that a list which selects one metadata.name is "Not older than" in this cell, or serve it as "Exact".
