// Makers of the checkers of the Kubernetes API.
#pragma once

#include "properties/checkers/kinds.h"

namespace kp::checkers {

Made MakeKubeBinding(std::string_view argument);
Made MakeKubeConcurrency(std::string_view argument);
Made MakeKubeIdentity(std::string_view argument);
Made MakeKubeLinearizable(std::string_view argument);
Made MakeKubeQuota(std::string_view argument);
Made MakeKubeVersions(std::string_view argument);
Made MakeKubeWatch(std::string_view argument);

}  // namespace kp::checkers
