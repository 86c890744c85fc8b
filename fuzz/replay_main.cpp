// Runs a harness on files and folders without a fuzzer, so that every build can replay a corpus.
// Prints each input that breaks a property.
#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <exception>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <memory>
#include <vector>

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);

namespace {

namespace fs = std::filesystem;

std::vector<fs::path> files_of(const fs::path& path) {
  std::vector<fs::path> files;
  if (!fs::is_directory(path)) return {path};
  for (const fs::directory_entry& entry : fs::recursive_directory_iterator(path)) {
    if (entry.is_regular_file()) files.push_back(entry.path());
  }
  std::sort(files.begin(), files.end());
  return files;
}

/// Whether the harness accepts the input.
bool run(const fs::path& file) {
  std::ifstream in(file, std::ios::binary);
  const std::vector<char> bytes((std::istreambuf_iterator<char>(in)),
                                std::istreambuf_iterator<char>());
  if (!in) throw std::runtime_error("can't be read");
  // no spare room, so that the sanitizer sees each read past the end
  const auto data = std::make_unique<std::uint8_t[]>(bytes.size());
  std::copy(bytes.begin(), bytes.end(), data.get());
  try {
    LLVMFuzzerTestOneInput(data.get(), bytes.size());
    return true;
  } catch (const std::exception& error) {
    std::printf("%s: %s\n", file.string().c_str(), error.what());
    return false;
  }
}

}  // namespace

int main(int argc, char** argv) {
  std::size_t count = 0, broken = 0;
  for (int i = 1; i < argc; ++i) {
    for (const fs::path& file : files_of(argv[i])) {
      broken += run(file) ? 0 : 1;
      ++count;
    }
  }
  std::printf("%zu inputs, %zu of them break a property\n", count, broken);
  return count > 0 && broken == 0 ? 0 : 1;
}
