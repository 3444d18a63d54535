//! Lists the modules, services, workloads and topologies that a setup can name.

use modules::{FAMILIES, ModuleFamily, ModuleRole};
use settings::Setting;
use worker_api::live::{Catalog, CatalogEntry, CatalogOption};
use workloads::{TOPOLOGIES, WORKLOADS};

#[must_use]
pub fn catalog() -> Catalog {
    let workloads =
        WORKLOADS.iter().map(|info| entry(info.name, "Workloads", info.description, info.settings));
    Catalog {
        modules: module_entries(ModuleRole::Node),
        services: module_entries(ModuleRole::Service),
        workloads: workloads.collect(),
        topologies: TOPOLOGIES.map(str::to_owned).into(),
    }
}

fn module_entries(role: ModuleRole) -> Vec<CatalogEntry> {
    FAMILIES
        .iter()
        .flat_map(|ModuleFamily { heading, modules }| modules.iter().map(move |module| (heading, module)))
        .filter(|(_, module)| module.role == role)
        .map(|(family, module)| entry(module.name, family, module.description, module.settings))
        .collect()
}

fn entry(name: &str, family: &str, description: &str, settings: &[Setting]) -> CatalogEntry {
    let option = |setting: &Setting| CatalogOption {
        name: setting.name.to_owned(),
        default: setting.value_type.default().to_json(),
        description: setting.description.to_owned(),
    };
    CatalogEntry {
        name: name.to_owned(),
        family: family.to_owned(),
        description: description.to_owned(),
        options: settings.iter().map(option).collect(),
    }
}
