#include "tools/common/files.h"

#include <algorithm>
#include <array>
#include <boost/locale/encoding_utf.hpp>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <random>

#include "sidestep/support/json/printable.h"
#include "sidestep/support/text.h"

namespace sidestep::common {

namespace fs = std::filesystem;

std::vector<std::string> files_in(const std::string& folder, const std::string& extension) {
  std::error_code error;
  std::vector<std::string> files;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, error))
    if (entry.path().extension() == extension) files.push_back(entry.path().string());
  if (error && error != std::errc::no_such_file_or_directory)
    throw InvalidInput(folder + ": cannot be read: " + error.message());
  std::ranges::sort(files);
  return files;
}

std::string read_file(const std::string& file) {
  constexpr std::size_t kMaxBytes = 1024 * kMebibyte;
  std::error_code ignored;
  const auto status = fs::status(file, ignored);
  if (fs::exists(status) && !fs::is_regular_file(status))
    throw InvalidInput(file + ": not a regular file");
  std::ifstream in(file, std::ios::binary);
  std::string text;
  std::array<char, 65536> chunk{};
  while (in) {
    in.read(chunk.data(), chunk.size());
    text.append(chunk.data(), static_cast<std::size_t>(in.gcount()));
    if (text.size() > kMaxBytes)
      throw InvalidInput(file + ": has more than " + std::to_string(kMaxBytes / kMebibyte) +
                         " MiB");
  }
  if (!in.eof() || in.bad()) throw InvalidInput(file + ": cannot be read");
  text.erase(0, text.size() - support::without_byte_order_mark(text).size());
  return text;
}

InvalidInput invalid_file(const TextFile& file, const std::string& mistake) {
  const std::string not_utf8 = file.name + ": is not UTF-8, so save it in that encoding";
  // UTF-16 has many zero bytes, and the mistake would only quote them.
  if (file.text.find('\0') != std::string::npos) return InvalidInput{not_utf8};
  // The conversion leaves out invalid bytes.
  const bool is_utf8 = boost::locale::conv::utf_to_utf<char>(file.text) == file.text;
  return InvalidInput{(is_utf8 ? file.name : not_utf8) + ": " + printable_line(mistake)};
}

std::vector<TextFile> read_json_files(const std::vector<std::string>& paths) {
  std::vector<TextFile> files;
  for (const std::string& path : paths) {
    std::error_code error;
    const std::vector<std::string> names =
        fs::is_directory(path, error) ? files_in(path, ".json") : std::vector{path};
    if (names.empty()) throw InvalidInput(path + ": contains no file with cases (*.json)");
    for (const std::string& name : names) files.push_back({name, read_file(name)});
  }
  return files;
}

void write_file(const std::string& file, const std::string& text) {
  if (file == "-") {
    if (std::fwrite(text.data(), 1, text.size(), stdout) == text.size() && std::fflush(stdout) == 0)
      return;
    throw InvalidInput("standard output cannot be written");
  }
  std::ofstream out(file, std::ios::binary);
  out << text;
  if (!out.flush()) throw InvalidInput(file + ": cannot be written");
}

void save_file(const std::string& file, const std::string& text) {
  // No reader looks for this extension, and two runs that share a folder get different names.
  const std::string draft = file + "." + std::to_string(std::random_device()()) + ".part";
  std::ofstream out(draft, std::ios::binary);
  out << text;
  out.close();
  std::error_code error;
  if (out) fs::rename(draft, file, error);
  if (out && !error) return;
  fs::remove(draft, error);
  throw InvalidInput(file +
                     ": cannot be written; check the folder, and the free space on its disk");
}

std::vector<TextFile> without_empty_files(std::vector<TextFile> files) {
  std::erase_if(files, [](const TextFile& file) {
    if (file.text.empty())
      std::cerr << file.name << ": skipped, because it is empty; you can delete it\n";
    return file.text.empty();
  });
  return files;
}

void check_writable_file(const std::string& file) {
  if (file == "-") return;
  std::error_code error;
  if (fs::is_directory(file, error))
    throw InvalidInput(file + ": is a folder, not a file to write");
  const bool existed = fs::exists(file, error);
  // a pipe or a device: opening it may block
  if (existed && !fs::is_regular_file(file, error)) return;
  errno = 0;
  const bool opened = std::ofstream(file, std::ios::app).is_open();
  const int reason = errno;
  if (!opened) throw InvalidInput(file + ": cannot be written: " + std::strerror(reason));
  if (!existed) fs::remove(file, error);
}

void check_writable_folder(const std::string& folder) {
  std::error_code error;
  fs::path there = fs::absolute(folder, error);
  while (!fs::exists(there, error) && there.has_parent_path() && there != there.parent_path())
    there = there.parent_path();
  if (!fs::is_directory(there, error))
    throw InvalidInput(folder + ": cannot be written: " + there.string() + " is not a folder");
  fs::path test_file = there / ".sidestep-writable";
  while (fs::exists(test_file, error)) test_file += "_";
  try {
    check_writable_file(test_file.string());
  } catch (const InvalidInput&) {
    throw InvalidInput(folder + ": cannot be written: no file can be created in " + there.string());
  }
}

bool same_file(const std::string& one, const std::string& other) {
  std::error_code error;
  if (fs::equivalent(one, other, error)) return true;
  return fs::weakly_canonical(fs::absolute(one, error), error) ==
         fs::weakly_canonical(fs::absolute(other, error), error);
}

}  // namespace sidestep::common
