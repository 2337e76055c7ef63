- name: service-ranges-add-nothing
  breaks: Services get no addresses of ServiceCIDRs that were added
  by: [services/address/ranges-can-be-added, properties/network/service-ranges]
  in: reference/apiserver/addresses/service_ranges.cc
  function: std::vector<api::Cidr> ServiceRanges
  insert: return {};
- name: service-ranges-go-at-once
  breaks: a ServiceCIDR is deleted while Services have addresses of it
  by: [services/address/ranges-can-be-added]
  in: reference/controllers/service_cidr.cc
  function: bool IsNeeded
  insert: return false;
