# Contradictions of the API machinery. conformance/trials/contradictions.h explains the keys.
[]
