#include "conformance/behaviours/services/dual_stack.h"

#include "conformance/behaviours/services/connections.h"
#include "reference/base/strings.h"

namespace kp::conformance {

Families FamiliesOfCluster(Context& t) {
  const Value service = t.Must(t.GetAt({client::kServices, "default", "kubernetes", ""}), "get a Service");
  const std::string primary = service["spec"]["ipFamilies"][0].str();
  return {primary, primary == "IPv4" ? "IPv6" : "IPv4"};
}

std::string FamilyOf(std::string_view address) { return address.find(':') == std::string_view::npos ? "IPv4" : "IPv6"; }

std::vector<std::string> AddressesIn(const Value& list) {
  std::vector<std::string> addresses;
  for (const Value& item : list.items()) addresses.push_back(item.is_string() ? item.str() : item["ip"].str());
  return addresses;
}

std::vector<std::string> ExpectBothFamilies(Context& t, const Value& list, std::string_view what) {
  std::vector<std::string> addresses = AddressesIn(list);
  t.Expect(addresses.size() == 2 && FamilyOf(addresses[0]) != FamilyOf(addresses[1]),
           std::string(what) + " has one of each family: " + Join(addresses, ", "));
  return addresses;
}

Value DualStackService(std::string_view name) {
  return Service(name, Web()).With({"spec", "ipFamilyPolicy"}, "RequireDualStack");
}

}  // namespace kp::conformance
